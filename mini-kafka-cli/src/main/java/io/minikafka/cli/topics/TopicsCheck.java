package io.minikafka.cli.topics;

import io.minikafka.cli.cluster.ClusterView;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.api.CheckLog;
import io.minikafka.common.api.DamagedOffsets;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.DescribeLogDirs;
import io.minikafka.common.api.LostOffsets;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code topics check}. The command asks for each step, so the work ends with it. */
@Command(
        name = "check",
        description = {
            "Checks all replicas for corrupt and missing records, one after the other and as fast as the disks allow."
                    + " A cluster repairs what is found. Brokers also do this slowly in the background.",
            "The exit code is 1 if a replica is damaged, reports a loss that was not dismissed, or could not be checked."
        })
public final class TopicsCheck extends ClientCommand {
    private Progress progress;
    private final List<DamagedOffsets> found = new ArrayList<>();
    private final List<String> unchecked = new ArrayList<>();
    private final Set<Integer> cachingBrokers = new TreeSet<>();
    private int replicasWithLoss;
    private int allReplicas;
    private int doneReplicas;
    private long allBytes;
    private long checkedBytes;

    @Parameters(paramLabel = "TOPIC", arity = "0..*", description = "Default: all topics, including the internal ones.")
    private List<String> topics = List.of();

    @Override
    public Integer call() {
        progress = new Progress(streams);
        Map<Integer, List<DescribeLogDirs.Partition>> replicas;
        try (Session session = new Session(common)) {
            topics.forEach(session::topic);
            replicas = replicas(session);
            allReplicas = replicas.values().stream().mapToInt(List::size).sum();
            allBytes = replicas.values().stream()
                    .flatMap(List::stream)
                    .mapToLong(log -> log.sizeBytes)
                    .sum();
            streams.interrupts().defer(); // each step sees it
            replicas.forEach((broker, logs) -> logs.forEach(log -> {
                attempt(log.partition + " on broker " + broker, () -> check(session, broker, log));
                doneReplicas++;
            }));
        } finally {
            progress.clear();
        }
        mentionLosses(replicas);
        conclude();
        return ExitCode.OK;
    }

    private Map<Integer, List<DescribeLogDirs.Partition>> replicas(Session session) {
        DescribeLogDirs.Request request =
                new DescribeLogDirs.Request(topics.isEmpty() ? Optional.empty() : Optional.of(topics));
        Optional<DescribeCluster.Result> cluster = ClusterView.find(session);
        if (cluster.isEmpty()) {
            return Map.of(session.versions().brokerId, session.call(request).partitions);
        }
        Map<Integer, List<DescribeLogDirs.Partition>> replicas = new TreeMap<>();
        for (DescribeCluster.Broker broker : cluster.get().brokers) {
            if (!broker.role.hasPartitions()) {
                continue;
            }
            if (broker.state.equals("active")) {
                attempt(
                        "broker " + broker.id,
                        () -> replicas.put(broker.id, session.callBroker(broker.id, request).partitions));
            } else {
                unchecked.add("broker " + broker.id + " is " + broker.state);
            }
        }
        return Collections.unmodifiableMap(replicas);
    }

    /** A failure of one broker or replica does not end the check of the others. */
    private void attempt(String what, Runnable work) {
        try {
            work.run();
        } catch (CliException e) {
            if (!(e.getCause() instanceof BrokerException cause)
                    || cause.code() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED) {
                throw e;
            }
            unchecked.add(what + ": " + cause.getMessage());
        }
    }

    private void check(Session session, int broker, DescribeLogDirs.Partition log) {
        long offset = 0;
        long before;
        do {
            if (streams.interrupts().happened()) {
                throw Interrupts.stopped(
                        "stopped after " + Amount.count(doneReplicas) + " of " + Amount.count(allReplicas, "replica")
                                + ", and found " + (found.isEmpty() ? "no damage" : "damage") + " so far",
                        "run the command again, with the names of topics to check only those");
            }
            progress.show(() ->
                    Progress.bar(checkedBytes, allBytes) + "  " + SafeText.of(log.partition + " on broker " + broker));
            CheckLog.Result step = step(session, broker, new CheckLog.Request(log.partition, offset));
            step.damage.ifPresent(damage -> print(broker, damage));
            checkedBytes += step.checkedBytes;
            if (step.cached) {
                cachingBrokers.add(broker);
            }
            before = offset;
            offset = step.nextOffset;
        } while (offset > before && offset < log.logEndOffset);
    }

    private static CheckLog.Result step(Session session, int broker, CheckLog.Request request) {
        try {
            return session.callBroker(broker, request);
        } catch (CliException e) {
            if (e.hasCode(ErrorCode.NOT_LEADER_OR_FOLLOWER)) {
                return session.retrying(
                        () -> session.callBroker(broker, request)); // a repair closes the log for a moment
            }
            throw e;
        }
    }

    private void print(int broker, DamagedOffsets damage) {
        found.add(damage);
        progress.clear();
        printResult(Session.object(Json.text(damage)).with("broker", (long) broker), DamageText.of(broker, damage));
        streams.out().flush();
    }

    /** Recovery leaves intact files, in which the check cannot see what was lost. */
    private void mentionLosses(Map<Integer, List<DescribeLogDirs.Partition>> replicas) {
        replicas.forEach((broker, logs) -> logs.forEach(log -> printLosses(broker, log)));
        if (replicasWithLoss > 0 && found.isEmpty()) {
            streams.err()
                    .println(Amount.count(replicasWithLoss, "replica")
                            + " may have lost records before this check; mini-kafka doctor says more");
        }
    }

    /** On standard error, because scripts take each line of the output for a damage. */
    private void printLosses(int broker, DescribeLogDirs.Partition log) {
        List<LostOffsets> losses = LossText.stored(log);
        losses.forEach(loss -> streams.note(LossText.of(log.partition, broker, loss)));
        replicasWithLoss += losses.isEmpty() ? 0 : 1;
    }

    private void conclude() {
        unchecked.forEach(reason -> streams.note("not checked: " + reason));
        if (!found.isEmpty()) {
            DamagedOffsets worst = found.stream()
                    .filter(damage -> !damage.repairing)
                    .findFirst()
                    .orElse(found.get(0));
            throw CliException.failed(
                    "found damage in " + Amount.count(found.size(), "place"), DamageText.remedy(worst));
        }
        if (replicasWithLoss > 0) {
            throw CliException.failed(
                    "found no damage in the files, but a loss in " + Amount.count(replicasWithLoss, "replica"),
                    "the broker's log says more. " + LossText.REMEDY + ". " + LossText.DISMISS);
        }
        if (!unchecked.isEmpty()) {
            throw CliException.failed(
                    "found no damage, but could not check every replica", "the reasons are listed above");
        }
        if (!common.json()) {
            streams.out()
                    .line("no damage in " + Amount.count(allReplicas, "replica") + " with "
                            + Amount.bytes(checkedBytes));
            streams.out().flush();
        }
        cachingBrokers.forEach(
                broker -> streams.err()
                        .println(
                                "broker " + broker
                                        + " cannot bypass its file cache, so the check has read cached records from memory, not from the disk"));
    }
}
