/**
 * The coordinator of transactions: who may write under a transactional id, and how each transaction ends in all its partitions.
 *
 * <p>One event executor owns everything here. Other threads call {@link io.minikafka.broker.transaction.TransactionCoordinator}
 * only. The state of a transactional id is immutable: {@link io.minikafka.broker.transaction.TransactionRules} compute the next
 * one, it is written to {@code __transaction_state}, and only when that is settled do answers and markers leave.
 *
 * <p>With syncs, a transaction waits for two of them: its records, and the decision. Its partitions have joined beforehand, through the
 * {@link io.minikafka.broker.transaction.Reservation} in the previous decision, and its markers follow the answer.
 */
package io.minikafka.broker.transaction;
