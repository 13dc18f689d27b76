/**
 * {@code export} and {@code apply}. {@code SetupReader} turns a file into a {@code Setup}. One planner for each section compares it with
 * the {@code ClusterState}, and adds changes to a {@code Plan}, which runs only if there are no {@code Problems}.
 */
package io.minikafka.cli.setup;
