package io.minikafka.benchmarks;

import io.minikafka.benchmarks.scenario.Stand;
import io.minikafka.benchmarks.system.CpuTimes;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * One run of one system.
 *
 * @param figures the values by the names of their metrics
 * @param compilerShare the JIT compilers' share of the CPU time of the brokers and their clients, from 0 to 1
 * @param brokerCompilerShare the same for the brokers alone
 */
record Run(Map<String, Double> figures, Duration took, double compilerShare, double brokerCompilerShare) {
    static Run of(Stand stand, Callable<Map<String, Double>> load) throws Exception {
        CpuTimes all = stand.timesOfAll();
        CpuTimes brokers = stand.timesOfBrokers();
        long startNanos = System.nanoTime();
        Map<String, Double> figures = load.call();
        return new Run(
                figures,
                Duration.ofNanos(System.nanoTime() - startNanos),
                stand.timesOfAll().compilerShareSince(all),
                stand.timesOfBrokers().compilerShareSince(brokers));
    }
}
