/** Writes docs/reference/benchmarks.md and its charts. */
package io.minikafka.benchmarks.report;
