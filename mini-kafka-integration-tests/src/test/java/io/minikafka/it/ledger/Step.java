package io.minikafka.it.ledger;

/**
 * One thing that a user does. It enters in the ledger what the product has confirmed, and checks the answers.
 *
 * <p>Every step is valid in every state, so any part of a sequence is a sequence.
 */
interface Step {
    void take(Run run);
}
