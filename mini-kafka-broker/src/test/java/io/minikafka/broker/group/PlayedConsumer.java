package io.minikafka.broker.group;

import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.store.Rebalance;
import io.minikafka.broker.group.store.RebalanceHistory;
import io.minikafka.broker.group.verdict.GroupActivity;
import io.minikafka.broker.group.verdict.GroupVerdicts;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.UnreadRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Plays a group with one consumer second by second, with a sample every five seconds. Like real clients, the consumer fetches from all
 * partitions of the topic orders at once, and works through one partition's records before those of the next.
 */
final class PlayedConsumer {
    private static final long START_MS = 1_000_000_000;
    private static final int POLL_INTERVAL_SECONDS = 300;

    enum Client {
        /** Commits all partitions between two polls, and says why it leaves. */
        JAVA_CLASSIC,
        /** Gives no reasons. Like version 4.3, it may commit at every other poll only, and may include the new batch. */
        JAVA_CONSUMER,
        /** Commits the changed offsets in the background, and gives no reasons. */
        RDKAFKA,
        /** Commits all offsets in the background, and stays in the group while a handler hangs. */
        LISTENER
    }

    private record Fetched(int partition, long end) {}

    // The tests set these.
    final double[] ends;
    final double[] writtenPerSecond;
    double readPerSecond = 3;
    int fetchRecords = 5_000;
    int hangsIn = -1;
    int crashesIn = -1;
    int pausedIn = -1;
    long badOffset;
    int restartSeconds = 10;

    private final Client client;
    private final Random random;
    private final GroupVerdicts verdicts = new GroupVerdicts();
    private final RebalanceHistory history = new RebalanceHistory();
    private final Map<TopicPartition, Long> commitTimesMs = new HashMap<>();
    private final Deque<Fetched> fetched = new ArrayDeque<>();
    private final long[] committed;
    private long[] positions;
    private Optional<String> member = Optional.empty();
    private long second;
    private long joinSecond;
    private long commitSecond;
    private long pollSecond;
    private long leftInPoll;
    private double credit;
    private DescribeGroups.Verdict last;

    PlayedConsumer(Client client, int partitions, Random random) {
        this.client = client;
        this.random = random;
        this.ends = new double[partitions];
        this.writtenPerSecond = new double[partitions];
        this.committed = new long[partitions];
    }

    void beginWithoutCommits() {
        Arrays.fill(committed, -1);
    }

    DescribeGroups.Verdict last() {
        return last;
    }

    /** Returns the sequence of different verdicts. */
    List<String> play(long seconds) {
        List<String> codes = new ArrayList<>();
        for (long end = second + seconds; second < end; second++) {
            Arrays.setAll(ends, p -> ends[p] + writtenPerSecond[p]);
            if (member.isEmpty() && second >= joinSecond) {
                join();
            } else if (member.isPresent()) {
                work();
            }
            if (second % 5 == 0) {
                last = sample();
                if (codes.isEmpty() || !codes.get(codes.size() - 1).equals(last.code)) {
                    codes.add(last.code);
                }
            }
        }
        return codes;
    }

    /** Commits, leaves, and starts a new process after so many seconds. */
    void restartAfter(long seconds) {
        if (member.isPresent()) {
            commit();
            leave("the consumer is being closed");
        }
        joinSecond = second + seconds;
    }

    /** The process ends without a commit. */
    void kill() {
        depart(Cause.of(Cause.Kind.SESSION_EXPIRED, member.orElseThrow(), "it sent no heartbeat"));
    }

    void reset(int partition, long offset) {
        committed[partition] = offset;
        commitTimesMs.put(new TopicPartition("orders", partition), nowMs());
    }

    private void join() {
        member = Optional.of("member-" + second);
        rebalance(Cause.of(Cause.Kind.JOINED, member.get(), "it joined"), Optional.empty(), member);
        positions = Arrays.stream(committed).map(offset -> Math.max(0, offset)).toArray();
        fetched.clear();
        leftInPoll = 0;
        credit = 0;
        commitSecond = second;
    }

    private void work() {
        boolean isJava = client == Client.JAVA_CLASSIC || client == Client.JAVA_CONSUMER;
        for (credit += readPerSecond; ; credit--) {
            if (leftInPoll == 0) {
                boolean skips = client == Client.JAVA_CONSUMER && commitSecond == pollSecond && !fetched.isEmpty();
                if (!skips) {
                    commitIfDue();
                }
                poll(isJava ? 500 : 1);
                if (client == Client.JAVA_CONSUMER
                        && commitSecond == second
                        && hangsIn + crashesIn == -2
                        && random.nextBoolean()) {
                    commitPolled();
                }
            }
            if (leftInPoll == 0 || credit < 1 || !processOne()) {
                break;
            }
        }
        credit = Math.min(credit, 1);
        if (member.isPresent() && !isJava) {
            commitIfDue();
        }
        if (member.isPresent() && client != Client.LISTENER && second - pollSecond >= POLL_INTERVAL_SECONDS) {
            leave("consumer poll timeout has expired");
        }
    }

    private void poll(int maxRecords) {
        pollSecond = second;
        if (fetched.isEmpty()) {
            List<Fetched> response = new ArrayList<>();
            IntStream.range(0, ends.length)
                    .filter(p -> p != pausedIn && positions[p] < (long) ends[p])
                    .forEach(p -> response.add(new Fetched(p, Math.min((long) ends[p], positions[p] + fetchRecords))));
            Collections.shuffle(response, random);
            fetched.addAll(response);
        }
        long records = fetched.stream()
                .mapToLong(one -> one.end - positions[one.partition])
                .sum();
        leftInPoll = Math.min(maxRecords, records);
    }

    private boolean processOne() {
        Fetched next = fetched.getFirst();
        if (positions[next.partition] == badOffset && next.partition == crashesIn) {
            restartAfter(restartSeconds);
            return false;
        }
        if (positions[next.partition] == badOffset && next.partition == hangsIn) {
            return false;
        }
        leftInPoll--;
        if (++positions[next.partition] == next.end) {
            fetched.removeFirst();
        }
        return true;
    }

    private void commitPolled() {
        long left = leftInPoll;
        for (Fetched one : fetched) {
            long records = Math.min(left, one.end - positions[one.partition]);
            reset(one.partition, positions[one.partition] + records);
            left -= records;
        }
    }

    private void commitIfDue() {
        if (second - commitSecond >= 5) {
            commit();
        }
    }

    private void commit() {
        commitSecond = second;
        for (int p = 0; p < ends.length; p++) {
            if (client != Client.RDKAFKA || positions[p] > Math.max(0, committed[p])) {
                reset(p, positions[p]);
            }
        }
    }

    private void leave(String reason) {
        String id = member.orElseThrow();
        depart(
                client == Client.JAVA_CLASSIC || client == Client.LISTENER
                        ? Cause.of(Cause.Kind.LEFT, id, id + " left: " + reason)
                        : Cause.of(Cause.Kind.LEFT, id, id + " left").unexplained(POLL_INTERVAL_SECONDS * 1000));
    }

    private void depart(Cause cause) {
        rebalance(cause, member, Optional.empty());
        member = Optional.empty();
        joinSecond = Long.MAX_VALUE;
        commitTimesMs.clear();
    }

    private void rebalance(Cause cause, Optional<String> from, Optional<String> to) {
        List<Rebalance.Move> moves = IntStream.range(0, ends.length)
                .mapToObj(p -> new Rebalance.Move(new TopicPartition("orders", p), from, to))
                .toList();
        history.add(new Rebalance(nowMs(), 1, cause, moves, Map.of(), Map.of()));
    }

    private DescribeGroups.Verdict sample() {
        List<PartitionLag> lags = new ArrayList<>();
        for (int p = 0; p < ends.length; p++) {
            long end = (long) ends[p];
            long first = Math.max(0, committed[p]);
            lags.add(new PartitionLag(
                            new TopicPartition("orders", p),
                            member,
                            committed[p],
                            end,
                            end,
                            end - first,
                            Optional.of(0L))
                    .withUnread(
                            first < end
                                    ? Optional.of(new UnreadRecord(first, Optional.empty(), 0))
                                    : Optional.empty()));
        }
        GroupActivity group = new GroupActivity(
                "billing",
                nowMs(),
                member.isPresent(),
                client != Client.JAVA_CLASSIC,
                Set.of("orders"),
                Set.of(),
                Set.of(),
                Map.copyOf(commitTimesMs),
                Departures.in(history.latest(), nowMs()));
        return verdicts.judge(group, lags).orElseThrow();
    }

    private long nowMs() {
        return START_MS + second * 1000;
    }
}
