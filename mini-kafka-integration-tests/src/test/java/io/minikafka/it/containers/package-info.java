/** Runs the files for containers in {@code config} without a container engine, in namespaces of Linux. */
package io.minikafka.it.containers;
