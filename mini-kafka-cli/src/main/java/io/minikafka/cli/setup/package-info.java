/**
 * {@code export} and {@code apply}. {@code SetupReader} turns a file into a {@code Setup}. One planner for each section compares it with
 * the {@code ClusterState}, and adds changes to a {@code Plan}, which runs only if there are no {@code Problems}.
 * {@code Contents} and {@code AccessEffects} say what a change means, {@code Lockout} protects the caller, and {@code PlanRun} applies the plan.
 */
package io.minikafka.cli.setup;
