/**
 * Random sequences of everything that users do with a broker, checked against a ledger of every acknowledged record.
 *
 * <p>{@code Sequences} draws the steps, and each {@code Step} uses documented commands and clients on a {@code Site}. The
 * model is {@code Ledger} with its topics, groups and queues, and {@code Deletions}. It knows only the manual, and imports
 * nothing of the product. After each step, the {@code Auditor} compares it with what clients can see. {@code Shrinker}
 * shortens a sequence that fails.
 *
 * <p>The model says what may happen, not when. It therefore holds for every speed of the machine.
 */
package io.minikafka.it.ledger;
