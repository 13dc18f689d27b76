/**
 * Disks for tests: {@link io.minikafka.broker.disk.FaultyDisk} gets full, fails and stops,
 * {@link io.minikafka.broker.disk.PowerLossDisk} loses what was not synced. One can lie on the other.
 *
 * <p>They stand among the broker's tests and not in {@code dev/test-doubles}: they implement the broker's
 * {@link io.minikafka.broker.storage.FileSystem}, and the broker's own tests need them, so a module between the two would
 * be a cycle. Other modules get this package alone, as the broker's jar of the type {@code test-jar}.
 */
package io.minikafka.broker.disk;
