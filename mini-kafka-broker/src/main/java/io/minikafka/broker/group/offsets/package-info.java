/** The committed offsets of a group, and who may read and change them. Begin with {@link GroupOffsets}. */
package io.minikafka.broker.group.offsets;
