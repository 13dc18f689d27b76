/**
 * {@code dump-log}: shows the files of a log as JSON lines, and reports what is wrong with them. It only reads and
 * takes no lock. It has its own code for Kafka's file formats, except for record batches, so that it finds mistakes in
 * the code that writes them.
 *
 * <p>Threads: one, the program's. A running broker loads no class of this package.
 */
package io.minikafka.broker.tool.dump;
