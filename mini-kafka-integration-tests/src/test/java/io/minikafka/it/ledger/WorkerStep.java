package io.minikafka.it.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.consumer.ShareConsumer;
import io.minikafka.consumer.listener.Listener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What workers do. The first worker of an unknown group creates a plain share group. */
sealed interface WorkerStep extends Step {
    /**
     * A worker that uses the methods {@code receive} and {@code acknowledge}, as those over HTTP do.
     *
     * @param verdict accept, reject or release, for each delivery of the first job; it accepts all others
     */
    record Receive(String queue, String topic, int maxDeliveries, String verdict) implements WorkerStep {
        private static final int WAIT_MS = 5;

        @Override
        public void take(Run run) {
            run.ledger.find(topic).ifPresent(source -> {
                run.shell.note("a worker of %s takes up to %d jobs of %s%s"
                        .formatted(
                                queue,
                                maxDeliveries,
                                topic,
                                verdict.equals("accept") ? "" : ", and " + verdict + "s the first"));
                Queue model = run.ledger.queue(queue);
                List<Job> delivered = new ArrayList<>();
                boolean hasEnded = run.eventually(() -> {
                    work(run, model, delivered, maxDeliveries - delivered.size());
                    run.audit();
                    return delivered.size() >= maxDeliveries || isIdle(run, model, source);
                });
                Violation.unless(hasEnded, "a worker does not get a job, or a dead job is not copied", queue);
                run.reached.add(getClass());
            });
        }

        private static boolean isIdle(Run run, Queue model, Topic source) {
            return model.ready(source, run.site.nowMs()).isEmpty()
                    && (model.doomed(source).isEmpty() || model.mayWithhold(source, run.ledger.acls));
        }

        private void work(Run run, Queue model, List<Job> delivered, int maxRecords) {
            JsonNode received = run.site.rpc(
                    "receive",
                    Map.of("group", queue, "topics", List.of(topic), "maxRecords", maxRecords, "maxWaitMs", WAIT_MS));
            for (JsonNode record : received.get("records")) {
                Job job = model.deliver(
                        ReadStep.entryOf(run, record),
                        record.get("deliveryCount").asInt(),
                        run.site.nowMs());
                delivered.add(job);
                String chosen = job.equals(delivered.getFirst()) ? verdict : "accept";
                JsonNode outcome = run.site
                        .rpc(
                                "acknowledge",
                                Map.of(
                                        "group",
                                        queue,
                                        chosen,
                                        List.of(record.get("receipt").asText())))
                        .get("receipts")
                        .get(0);
                job.isFinished |= chosen.equals("accept");
                job.awaitsCopy = chosen.equals("reject") && !outcome.has("error");
            }
        }
    }

    record Poll(String queue, String topic, Application application) implements WorkerStep {
        @Override
        public void take(Run run) {
            run.ledger.find(topic).ifPresent(source -> {
                run.shell.note("a share consumer of " + queue + " subscribes to " + topic + ", " + application);
                Queue model = run.ledger.queue(queue);
                try (ShareConsumer<String, String> consumer = new MiniKafkaShareConsumer<>(
                        GroupStep.settings(run, queue), new StringDeserializer(), new StringDeserializer())) {
                    int unseen = application.flaw() == Application.Flaw.CATCHES ? 2 : 1;
                    Application.Handler handler = handler(run, model, source, unseen);
                    consumer.subscribe(List.of(topic));
                    if (application.poll(run, consumer::poll, handler, () -> hasAll(run, model, source))) {
                        consumer.commitSync();
                        run.reached.add(getClass());
                    }
                }
            });
        }
    }

    record Listen(String queue, String topic, Application application) implements WorkerStep {
        @Override
        public void take(Run run) {
            run.ledger.find(topic).ifPresent(source -> {
                run.shell.note("a listener of " + queue + " works on " + topic + ", and " + application.asListener());
                Queue model = run.ledger.queue(queue);
                application.listen(
                        run,
                        Listener.forQueue(GroupStep.settings(run, queue), topic),
                        handler(run, model, source, 1),
                        () -> hasAll(run, model, source));
                run.reached.add(getClass());
            });
        }
    }

    /** @param unseen how many deliveries of a job may fail without the application's knowledge */
    private static Application.Handler handler(Run run, Queue model, Topic source, int unseen) {
        model.jobsIn(source).forEach(job -> job.deliveries += unseen);
        return (record, isProcessed) -> {
            int deliveries = record.deliveryCount().orElseThrow() + unseen;
            model.deliver(GroupStep.entryOf(run, record), deliveries, run.site.nowMs()).isFinished |= isProcessed;
        };
    }

    /** A job that may be deleted at any moment is not worth waiting for. */
    private static boolean hasAll(Run run, Queue model, Topic source) {
        return model.ready(source, run.site.nowMs()).stream().allMatch(job -> job.entry.excuse != null);
    }
}
