package io.minikafka.it.containers;

import java.util.List;
import java.util.Map;

/**
 * What to run.
 *
 * @param host the name by which the network knows the container
 * @param mounts the name of the volume for each writable folder; all others are read-only
 * @param arguments for the entry point
 */
record ContainerSpec(
        String host, Map<String, String> environment, Map<String, String> mounts, List<String> arguments) {}
