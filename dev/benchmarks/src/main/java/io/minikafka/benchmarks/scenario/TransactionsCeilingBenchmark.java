package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.ProcessFigures;
import java.util.List;
import java.util.Map;

/** One producer commits as often as the broker lets it. */
final class TransactionsCeilingBenchmark implements WritingBenchmark {
    private static final String NAME = "transactions-ceiling";
    private static final String RATE = "transactions/s";
    private static final String BROKER_CPU = "broker CPU a transaction";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "transactions with 10 records of 100 bytes each, one after the other, from one KafkaProducer to 1"
                + " partition";
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(NAME, RATE, RATE, Goal.factor(2)), Metric.lower(NAME, BROKER_CPU, "µs", Goal.NONE));
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        String topic = Work.createTopic(stand, 1, Map.of());
        ProcessFigures before = stand.server().figures();
        Map<String, Double> answer = Work.call(stand, "transactions", topic, Map.of("perSecond", 0));
        double cpu = stand.server().figures().cpuSeconds() - before.cpuSeconds();
        Work.deleteTopic(stand, topic);
        double transactions = answer.get("transactions");
        return Map.of(RATE, transactions / answer.get("seconds"), BROKER_CPU, cpu / transactions * 1e6);
    }
}
