/**
 * The server-side assignors of consumer groups, {@code uniform} and {@code range}. An assignor is a pure function from the
 * subscriptions and the previous assignment to a new target assignment. It knows no sessions or epochs: the group coordinator
 * moves the members towards the target.
 */
package io.minikafka.broker.group.assignor;
