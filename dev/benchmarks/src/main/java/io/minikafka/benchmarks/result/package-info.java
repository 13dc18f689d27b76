/** The results of the benchmarks, their goals and the comparison of both systems. */
package io.minikafka.benchmarks.result;
