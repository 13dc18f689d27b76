package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataChange.PutBroker;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A voter of the tests. It notes what its log says, and what the log must not do. */
public final class Voter implements QuorumLog.Listener {
    public static final Duration LIMIT = Duration.ofSeconds(30);

    final int id;
    public QuorumLog log;
    private final AtomicInteger calls = new AtomicInteger(); // under way
    private final Queue<String> mistakes = new ConcurrentLinkedQueue<>();
    private volatile MetadataImage image = MetadataImage.EMPTY;
    private volatile boolean controls;
    private volatile boolean removed;
    private volatile boolean interrupted;

    public Voter(int id) {
        this.id = id;
    }

    private void hear(Runnable news) {
        if (calls.incrementAndGet() > 1) {
            mistakes.add("two calls at once");
        }
        news.run();
        calls.decrementAndGet();
    }

    @Override
    public void applied(MetadataImage newImage) {
        hear(() -> {
            if (newImage.version() < image.version()) {
                mistakes.add("version " + newImage.version() + " after " + image.version());
            }
            image = newImage;
        });
    }

    @Override
    public void controls() {
        hear(() -> {
            if (controls) {
                mistakes.add("controls twice");
            }
            controls = true;
        });
    }

    @Override
    public void controlsNoLonger() {
        hear(() -> {
            if (!controls) {
                mistakes.add("does not control, and then no longer");
            }
            controls = false;
        });
    }

    @Override
    public void removed() {
        hear(() -> removed = true);
    }

    @Override
    public void interrupted() {
        hear(() -> interrupted = true);
    }

    @Override
    public void failed(String reason) {
        mistakes.add("failed: " + reason);
    }

    public MetadataImage image() {
        return image;
    }

    public boolean isController() {
        return controls;
    }

    public boolean isRemoved() {
        return removed;
    }

    public boolean isInterrupted() {
        return interrupted;
    }

    public void madeNoMistake() {
        assertThat(mistakes).as("voter %d", id).isEmpty();
    }

    /** Appends a change for the image that this voter has. */
    public CompletableFuture<Boolean> append(String host) {
        return log.append(entry(image.version(), host));
    }

    static MetadataEntry entry(long base, String host) {
        BrokerImage broker = new BrokerImage(9, "folder", 1, host, 9092, BrokerImage.State.ACTIVE, false);
        return new MetadataEntry(base, List.of(new PutBroker(broker)));
    }

    /** Appends it and waits until it is decided. */
    public void decide(String host) throws Exception {
        assertThat(append(host).get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(image.brokers().get(9).host()).isEqualTo(host);
    }

    /** Sets the voters, and returns as their controller. A busy machine can cost it that role meanwhile. */
    public void lead(Map<Integer, InetSocketAddress> addresses, Collection<Voter> voters) {
        await().atMost(LIMIT.multipliedBy(2))
                .pollDelay(Duration.ZERO)
                .ignoreException(ExecutionException.class)
                .until(() -> {
                    for (Voter other : voters) {
                        if (other.id != id && other.controls) {
                            other.log.resign().get();
                        }
                    }
                    log.setVoters(addresses).get();
                    return controls;
                });
    }

    public void waitForImage(MetadataImage expected) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .untilAsserted(
                        () -> assertThat(image).as("image of voter %d", id).isEqualTo(expected));
    }

    @Override
    public String toString() {
        return "voter " + id;
    }
}
