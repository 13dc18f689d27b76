package io.minikafka.cli.queues;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.cli.connection.Descriptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.consumer.AcknowledgeType;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** What {@code queues work} prints about its records. */
final class JobReport {
    private static final long CONFIGS_TIMEOUT_MS = 2000;
    private static final Next DEAD = new Next(true, 0);

    private final Streams streams;
    private final boolean json;
    private final Session session;
    private final String groupId;
    private boolean mayReadConfigs = true;
    private Set<String> saidWaits = Set.of();

    /** What the broker does with a record that has failed. */
    private record Next(boolean isDead, long backoffMs) {
        String text() {
            return isDead ? "dead" : backoffMs == 0 ? "again at once" : "again in " + time(backoffMs);
        }
    }

    JobReport(Streams streams, boolean json, Session session, String groupId) {
        this.streams = streams;
        this.json = json;
        this.session = session;
        this.groupId = groupId;
    }

    /** A setting's time without rounding: 1500 ms, 90 s, 2 min. */
    static String time(long ms) {
        if (ms % 1_000 != 0) {
            return ms + " ms";
        }
        if (ms % 60_000 != 0) {
            return ms / 1_000 + " s";
        }
        return ms % 3_600_000 != 0 ? ms / 60_000 + " min" : ms / 3_600_000 + " h";
    }

    void say(String text) {
        streams.note("mini-kafka queues work: " + text);
    }

    /** Says once at which open transactions the queue waits. */
    void idle() throws InterruptedException {
        try {
            Set<String> waits = session
                    .calling(new DescribeQueues.Request(List.of(groupId)))
                    .get(CONFIGS_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .groups
                    .stream()
                    .flatMap(group -> group.partitions.stream())
                    .flatMap(one -> one.limits.stream()
                            .flatMap(limit -> QueueQuery.openTransaction(one.partition, limit).stream()))
                    .collect(Collectors.toSet());
            waits.stream().filter(wait -> !saidWaits.contains(wait)).forEach(this::say);
            saidWaits = waits;
        } catch (ExecutionException | TimeoutException e) {
            return; // the worker goes on without the answer, and asks again
        }
    }

    /** @param failure why the broker has not confirmed the result */
    void print(HeldJob job, JobResult result, Optional<BrokerException> failure) throws InterruptedException {
        boolean isAccepted = result.type() == AcknowledgeType.ACCEPT;
        Optional<Next> next = isAccepted || failure.isPresent() ? Optional.empty() : next(job, result);
        if (json) {
            streams.out().jsonObject(out -> {
                out.writeStringField("topic", job.record().topic());
                out.writeNumberField("partition", job.record().partition());
                out.writeNumberField("offset", job.record().offset());
                out.writeNumberField("deliveryCount", job.deliveryCount());
                writeResult(out, result, failure);
                writeNext(out, next);
            });
            streams.out().flush();
        } else if (failure.isPresent()) {
            say(job.name() + ": " + result.cause() + ", but it may come again: "
                    + failure.get().getMessage());
        } else if (!isAccepted) {
            say(job.name() + ", delivery " + job.deliveryCount() + ": " + result.cause() + ", " + result.outcome()
                    + next.map(known -> ", " + known.text()).orElse(""));
        }
    }

    private static void writeResult(JsonGenerator out, JobResult result, Optional<BrokerException> failure)
            throws IOException {
        if (result.exitCode().isPresent()) {
            out.writeNumberField("exitCode", result.exitCode().getAsInt());
        } else {
            out.writeNullField("exitCode");
        }
        out.writeStringField("outcome", result.outcome());
        out.writeStringField("error", failure.map(BrokerException::getMessage).orElse(null));
        out.writeStringField("reason", result.type() == AcknowledgeType.ACCEPT ? null : result.reason());
        out.writeBooleanField("timedOut", result.timedOut());
    }

    private static void writeNext(JsonGenerator out, Optional<Next> next) throws IOException {
        if (next.isPresent()) {
            out.writeBooleanField("dead", next.get().isDead);
            if (!next.get().isDead) {
                out.writeNumberField("backoffMs", next.get().backoffMs);
            }
        }
    }

    /** The broker does not tell, so this follows from the configs of the group, which can change at any time. */
    private Optional<Next> next(HeldJob job, JobResult result) throws InterruptedException {
        if (result.type() == AcknowledgeType.REJECT) {
            return Optional.of(DEAD);
        }
        return configs().map(configs -> {
            if (job.deliveryCount() >= Integer.parseInt(Descriptions.config(configs, "share.delivery.count.limit"))) {
                return DEAD;
            }
            String[] steps =
                    Descriptions.config(configs, "share.redelivery.backoff.ms").split(",", -1);
            String step = steps[Math.min(job.deliveryCount(), steps.length) - 1].strip();
            return new Next(false, step.isEmpty() ? 0 : Long.parseLong(step));
        });
    }

    /** A worker needs no permission for the configs, and goes on without them. */
    private Optional<List<ConfigEntry>> configs() throws InterruptedException {
        if (!mayReadConfigs) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    session.admin().describeGroupConfigs(groupId).get(CONFIGS_TIMEOUT_MS, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            mayReadConfigs = !(e.getCause() instanceof BrokerException refusal
                    && refusal.code() == ErrorCode.GROUP_AUTHORIZATION_FAILED);
            return Optional.empty();
        }
    }
}
