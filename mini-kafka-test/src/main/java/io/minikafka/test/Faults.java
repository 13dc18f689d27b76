package io.minikafka.test;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.kafka.api.KafkaService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The faults of the current test. All of them end with it. If a fault from {@link #on} has not hit any request by then,
 * the test fails, because it has not tested what it claims. The same is true of a silenced client that does not exist.
 *
 * <p>Threads: any. The monitor of {@code scripted} guards its content, {@code unfinished} and {@code requests}.
 */
public final class Faults {
    private final FaultyDisk disk;
    private final MovedLeaders leaders;
    private final TestClock clock;
    private final HeldAnswers held = new HeldAnswers();
    private final Set<String> clients = ConcurrentHashMap.newKeySet(); // ids of all that have sent a request
    private final Set<String> silent = ConcurrentHashMap.newKeySet(); // client ids
    private final Set<String> expired = ConcurrentHashMap.newKeySet(); // silent ones whose commit was refused
    private final List<Fault> unfinished = new ArrayList<>(); // without a last call that says what happens
    private final List<ScriptedFault> scripted = new ArrayList<>();
    private final RequestTally requests = new RequestTally();

    Faults(FaultyDisk disk, MovedLeaders leaders, TestClock clock) {
        this.disk = disk;
        this.leaders = leaders;
        this.clock = clock;
    }

    /** The answers that faults hold back. */
    HeldAnswers held() {
        return held;
    }

    /**
     * Begins a fault for the requests of one API, by Kafka's name such as {@code Produce}. It hits them in every
     * protocol.
     */
    public Fault on(String api) {
        List<String> known = KafkaService.apiNames();
        if (!known.contains(api)) {
            throw new IllegalArgumentException("no API \"" + api + "\"; there are: "
                    + String.join(", ", known.stream().sorted().toList()));
        }
        Fault fault = Fault.on(api, this);
        synchronized (scripted) {
            unfinished.add(fault);
        }
        return fault;
    }

    /** The disk takes no more bytes: clients get {@link KafkaError#KAFKA_STORAGE_ERROR}, and can still read. */
    public void diskFull() {
        disk.leaveRoomFor(0);
    }

    /** The disk takes bytes again. */
    public void diskFree() {
        disk.makeRoom();
    }

    /**
     * Gives a partition a new leader epoch, as if another broker led it now. A client gets {@link
     * KafkaError#NOT_LEADER_OR_FOLLOWER} until it has asked for the metadata again.
     */
    public void moveLeader(String topic, int partition) {
        leaders.move(topic, partition);
    }

    /** The heartbeats of this client no longer reach its group. */
    void silence(String clientId) {
        silent.add(clientId);
        clock.silence(clientId);
    }

    /** A further call has narrowed down a fault. */
    void continued(Fault fault, Fault narrower) {
        synchronized (scripted) {
            unfinished.remove(fault);
            unfinished.add(narrower);
        }
    }

    /** The last call of a fault has said what happens. */
    void add(Fault finished, ScriptedFault fault) {
        synchronized (scripted) {
            unfinished.remove(finished);
            scripted.add(fault);
        }
    }

    /** What happens to a request; empty if it is served. If several faults match, the oldest one decides. */
    Optional<Consumer<HitRequest<?>>> actionFor(SeenRequest request) {
        if (!request.client().isEmpty()) {
            clients.add(request.client());
        }
        if (leaders.hasMovedWithout(request)) {
            return Optional.of(hit -> hit.fail(KafkaError.NOT_LEADER_OR_FOLLOWER));
        }
        if (silent.contains(request.client())) {
            if (request.joins()) { // a new session, which no earlier jump of the clock has shortened
                expired.remove(request.client());
                clock.endSilence(request.client());
                clock.silence(request.client());
            } else if (request.api().endsWith("Heartbeat") && !expired.contains(request.client())) {
                return Optional.of(HitRequest::ignoreHeartbeat);
            }
        }
        synchronized (scripted) {
            requests.add(request);
            return scripted.stream()
                    .filter(fault -> fault.hits(request))
                    .findFirst()
                    .map(ScriptedFault::action)
                    .or(() -> watchedCommit(request));
        }
    }

    /** With the consumer protocol only a heartbeat makes a member join again, so heartbeats pass after a refused commit. */
    private Optional<Consumer<HitRequest<?>>> watchedCommit(SeenRequest request) {
        return request.api().equals("OffsetCommit") && silent.contains(request.client())
                ? Optional.of(hit -> hit.commit(() -> expired.add(request.client())))
                : Optional.empty();
    }

    /** Ends all faults, also for clients that still wait for an answer. */
    void clear() {
        synchronized (scripted) {
            scripted.clear();
            unfinished.clear();
            requests.clear();
        }
        leaders.clear();
        silent.forEach(clock::endSilence);
        silent.clear();
        expired.clear();
        held.release();
        disk.makeRoom();
    }

    /**
     * Ends all faults, as {@link #clear} does.
     *
     * @throws AssertionError if a fault was without effect; it names the requests that came
     */
    void end() {
        List<String> mistakes = new ArrayList<>();
        String came;
        synchronized (scripted) {
            scripted.stream().filter(fault -> !fault.hasFired()).forEach(fault -> mistakes.add(fault.toString()));
            unfinished.forEach(
                    fault -> mistakes.add(fault + " does not say what happens; add a call such as .disconnect()"));
            came = requests.toString();
        }
        silent.stream()
                .filter(client -> !clients.contains(client))
                .forEach(client -> mistakes.add("client(\"" + client + "\").silence(): there was no client with this"
                        + " client.id, only " + new TreeSet<>(clients)));
        clear();
        if (!mistakes.isEmpty()) {
            throw new AssertionError("A fault of this test was without effect:\n  " + String.join("\n  ", mistakes)
                    + "\nThese requests came:" + came);
        }
    }

    /** What was scripted, and how often each fault has fired. */
    @Override
    public String toString() {
        synchronized (scripted) {
            return scripted.toString();
        }
    }
}
