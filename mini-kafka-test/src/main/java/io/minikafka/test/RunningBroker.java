package io.minikafka.test;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.start.BrokerState;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.http.HttpCall;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.test.log.BrokerLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The broker of a test. It can end and start again, at the same port and with the same records.
 *
 * <p>Threads: one at a time starts and ends it; any may use it.
 */
final class RunningBroker implements AutoCloseable {

    private static final int HTTP_TIMEOUT_MS = 60_000;

    private final BrokerLog log = new BrokerLog();
    private final TestClock clock = TestClock.ticking();
    private final FaultyDisk disk = new FaultyDisk();
    private final MovedLeaders leaders = new MovedLeaders(() -> registry());
    private final FaultHook hook = new FaultHook(new Faults(disk, leaders, clock));
    private final LostWrites lostWrites = new LostWrites(hook);
    private final FirstFetches fetches = new FirstFetches(lostWrites);
    private final MemberConnections members = new MemberConnections(fetches);
    private final Leftovers leftovers = new Leftovers();
    private volatile Map<String, String> settings; // null during the first start, as the next two
    private volatile BrokerConfig config;
    private volatile Broker broker;
    private volatile boolean closed; // for good

    private RunningBroker() {}

    /** Starts a broker. If a port is 0, it gets a free one. */
    static RunningBroker start(Map<String, String> settings) throws IOException {
        RunningBroker running = new RunningBroker();
        running.settings = TestPorts.start(settings, running::startWith);
        return running;
    }

    private void startWith(Map<String, String> chosen) throws IOException {
        log.followThread();
        hook.shut(); // the port opens before the broker can be asked here
        config = BrokerConfig.of(chosen);
        broker = DaemonStart.of(() -> Broker.start(config, disk, clock, Optional.of(members)));
        Await.until(groups()::isReady, () -> "the broker has not loaded its groups within " + Await.limitText());
        leftovers.hide(registry());
        leaders.restore();
        hook.open(registry());
    }

    /** Ends the broker as an operator does, and starts it again. */
    void restart() {
        checkOpen();
        end();
        startAgain();
    }

    /** The same as if the process was killed: nobody gets an answer any more, and no file changes. */
    void kill() {
        checkOpen();
        disk.stopAfter(0);
        hook.disconnectAll();
        end();
        disk.goOn();
        startAgain();
    }

    private void startAgain() {
        try {
            startWith(settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Hides what earlier tests have left. */
    void forgetRecords() {
        leftovers.remove(state(), members.removeClosed());
    }

    /** How many records the last reset has removed, by topic. */
    Map<String, Long> forgottenRecords() {
        return leftovers.removed();
    }

    /** Whether a member of a group has read the partition since it was last assigned partitions. */
    boolean hasFetched(String clientId, TopicPartition partition) {
        return registry()
                .topicUuid(partition.topic())
                .filter(id -> fetches.has(clientId, partition.topic(), id, partition.partition()))
                .isPresent();
    }

    /** Whether a member of a group has closed its connection without leaving the group. */
    boolean isClosed(String memberId) {
        return members.isClosed(memberId);
    }

    /** Whether a producer is about to send a request again. */
    boolean expectsRetry() {
        return lostWrites.areExpectedAgain();
    }

    BrokerLog log() {
        return log;
    }

    TestClock clock() {
        return clock;
    }

    BrokerConfig config() {
        return config;
    }

    Faults faults() {
        return hook.faults();
    }

    String bootstrapServers() {
        return TestPorts.addressOf(broker, config);
    }

    Topics topics() {
        return state().topics();
    }

    TopicRegistry registry() {
        return state().registry();
    }

    GroupCoordinator groups() {
        return state().groups();
    }

    BrokerQueues queues() {
        return new BrokerQueues(state(), clock);
    }

    /** Moves the clock, and returns when the broker has done what was due. */
    void advance(Duration time) {
        if (config.bucket().isPresent() && !closed) {
            new TestBucket(this).advanceClock(time);
        } else {
            clock.advance(time);
        }
        if (!closed) {
            Answers.await(state().retention().deleteFinishedJobsNow()); // its timer runs in real time
        }
    }

    /** Returns the body of the response, whatever its status. */
    JsonObject post(String path, String json) {
        try {
            HttpURLConnection http = (HttpURLConnection)
                    URI.create("http://" + bootstrapServers() + path).toURL().openConnection(Proxy.NO_PROXY);
            http.setRequestProperty("Content-Type", "application/json");
            http.setRequestProperty("Connection", "close");
            byte[] body =
                    new HttpCall(http, Optional.empty(), HTTP_TIMEOUT_MS).send(Optional.of(json), Integer.MAX_VALUE);
            return body.length == 0
                    ? JsonObject.EMPTY.with("message", String.valueOf(http.getResponseMessage()))
                    : Json.readObject("response", body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    BrokerState state() {
        checkOpen();
        return broker.state();
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("this broker is closed");
        }
    }

    private void end() {
        log.followThread();
        hook.faults().held().release();
        broker.close();
    }

    @Override
    public void close() {
        end();
        closed = true;
    }
}
