/**
 * Builds the image with buildah, and runs it in Linux namespaces as the files in {@code config} describe.
 *
 * <p>{@code DockerfileTest} starts the image, and writes and reads a record. In {@code ContainersTest}, each container
 * has the image's user, variables, entry point and health check, its own network and host name, and a read-only root
 * with volumes. Kafka's Java clients write and read from inside and outside the Compose networks. They also write
 * during a rolling restart of the StatefulSet, in which each pod gets a new address, and no write may fail.
 */
package io.minikafka.it.containers;
