package io.minikafka.broker.feature.flow;

import io.minikafka.broker.stats.TopicTraffic;

/** The rates of one topic at this broker. */
final class TopicFlow {
    final TopicTraffic traffic;
    final Rate written = new Rate();
    final Rate bytes = new Rate();
    final Rate mirrored = new Rate();
    final Rate unnamed = new Rate();
    private final Rate read = new Rate();

    /** The records of this sample that have no writer yet. */
    long unclaimed;

    TopicFlow(TopicTraffic traffic) {
        this.traffic = traffic;
    }

    void sample(String name, Rate.Window window, Throughput throughput) {
        unclaimed = written.sample(window, traffic.recordsIn());
        mirrored.sample(window, traffic.recordsMirrored());
        throughput.addTraffic(
                name, unclaimed, bytes.sample(window, traffic.bytesIn()), read.sample(window, traffic.recordsOut()));
    }

    /** The counters are read one after the other, so a tiny remainder means nothing. */
    long unnamedPerMinute(Rate.Window window) {
        long rate = unnamed.perMinute(window);
        return rate > written.perMinute(window) / 100 ? rate : 0;
    }
}
