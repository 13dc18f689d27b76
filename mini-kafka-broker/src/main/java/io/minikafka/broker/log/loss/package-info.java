/**
 * The records that a replica has lost, or may have lost. A {@link io.minikafka.broker.log.loss.Loss} is stored in the directory of
 * its partition, in two steps:
 *
 * <ol>
 *   <li>Before recovery removes any evidence, it adds the loss to the file {@code lost-records} ({@code UnannouncedLosses}). That file
 *       stays until the controller, or the coordinators of a single broker, know of it.
 *   <li>If no other replica can have the records, the loss is also added to the file {@code losses} ({@code ReportedLosses}). That file
 *       stays until an operator dismisses it. A replica that is filled again from others has lost no data, and reports nothing; if
 *       the others lack the records too, the election is the loss.
 * </ol>
 */
package io.minikafka.broker.log.loss;
