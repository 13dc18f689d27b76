package io.minikafka.benchmarks.worker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The process of the clients. It reads tasks as lines of JSON from standard input, runs them, and answers each with a
 * line of JSON. It ends when its input ends.
 */
public final class Worker {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final LiveTraffic LIVE = new LiveTraffic();
    private static final Map<String, Task> TASKS = Map.ofEntries(
            Map.entry("createTopic", Tasks::createTopic),
            Map.entry("deleteTopic", Tasks::deleteTopic),
            Map.entry("touch", Tasks::touch),
            Map.entry("everyPartition", EveryPartitionTask::run),
            Map.entry("first", Tasks::first),
            Map.entry("leader", Tasks::leader),
            Map.entry("pause", PauseTask::run),
            Map.entry("produce", ProduceTask::run),
            Map.entry("fill", FillTask::run),
            Map.entry("writeKeys", (clients, parameters) -> CompactionTasks.writeKeys(parameters)),
            Map.entry("setConfig", (clients, parameters) -> CompactionTasks.setConfig(parameters)),
            Map.entry("bulk", (clients, parameters) -> BulkTask.run(parameters)),
            Map.entry("live", LIVE::start),
            Map.entry("beginLive", (clients, parameters) -> LIVE.begin()),
            Map.entry("endLive", (clients, parameters) -> LIVE.end()),
            Map.entry("ceiling", CeilingTask::run),
            Map.entry("consume", ConsumeTask::run),
            Map.entry("consumeOnce", ConsumeTask::once),
            Map.entry("roundTrips", RoundTripTask::run),
            Map.entry("wakeUps", WakeUpTask::run),
            Map.entry("session", (clients, parameters) -> SessionTask.run(parameters)),
            Map.entry("stream", ProducerTasks::stream),
            Map.entry("waiting", ProducerTasks::waiting),
            Map.entry("delay", ProducerTasks::receipt),
            Map.entry("rate", RateTask::run),
            Map.entry("follow", FollowTask::run),
            Map.entry("member", MemberTask::run),
            Map.entry("largeGroup", (clients, parameters) -> LargeGroupTask.run(parameters)),
            Map.entry("listen", (clients, parameters) -> ListenerTask.run(parameters)),
            Map.entry("exactlyOnce", (clients, parameters) -> ExactlyOnceTask.run(parameters)),
            Map.entry("streamsStart", (clients, parameters) -> StreamsStartTask.run(parameters)),
            Map.entry("keyed", (clients, parameters) -> EverydayTasks.keyed(parameters)),
            Map.entry("keyedAtRate", (clients, parameters) -> EverydayTasks.keyedAtRate(parameters)),
            Map.entry("commits", (clients, parameters) -> EverydayTasks.commits(parameters)),
            Map.entry("tail", (clients, parameters) -> EverydayTasks.tail(parameters)),
            Map.entry("catchUp", MirrorTasks::catchUp),
            Map.entry("copyLag", MirrorTasks::lag),
            Map.entry("transactions", (clients, parameters) -> TransactionTask.run(parameters)),
            Map.entry("copy", (clients, parameters) -> CopyTask.run(parameters)));

    private static final Map<String, QueueTask> QUEUE_TASKS = Map.of(
            "createQueue", QueueTasks::create,
            "deleteQueue", QueueTasks::delete,
            "fillQueue", QueueTasks::fill,
            "drain", DrainTask::run,
            "queueRoundTrips", QueueTasks::roundTrips,
            "firstJob", QueueTasks::firstJob,
            "delays", QueueTasks::delays,
            "queuePause", QueueTasks::pause);

    /** A task for queues, which RabbitMQ has too. */
    interface QueueTask {
        /** Returns the measured values by name. */
        Map<String, Double> run(QueueClients clients, Parameters parameters) throws Exception;
    }

    /** A task of the worker. */
    interface Task {
        /** Returns the measured values by name. */
        Map<String, Double> run(Clients clients, Parameters parameters) throws Exception;
    }

    /** The argument says whose clients the worker uses: mini, kafka, rabbit, redis or nats. */
    public static void main(String[] args) throws IOException {
        PrintStream answers = System.out;
        System.setOut(System.err); // standard output is for answers only, so libraries must print elsewhere
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            JsonNode task = JSON.readTree(line);
            answers.println(JSON.writeValueAsString(answer(args[0], task)));
        }
        System.exit(0); // ends all threads that a client has left
    }

    private static Map<String, ?> answer(String system, JsonNode task) {
        String name = task.get("do").asText();
        try {
            Parameters parameters = new Parameters(task);
            if (name.equals("oneAtATime")) {
                return EverydayTasks.oneAtATime(system, parameters);
            }
            if (name.equals("receipt")) { // with the one above, the only task that Redis and NATS have
                return ReceiptTask.run(system, parameters);
            }
            return QUEUE_TASKS.containsKey(name)
                    ? QUEUE_TASKS.get(name).run(QueueClients.of(system), parameters)
                    : TASKS.get(name).run(Clients.of(system), parameters);
        } catch (Exception e) {
            e.printStackTrace(); // the benchmark's error message names this log
            return Map.of("error", name + ": " + e);
        }
    }

    private Worker() {}
}
