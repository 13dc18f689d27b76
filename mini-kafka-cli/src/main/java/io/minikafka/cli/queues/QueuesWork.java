package io.minikafka.cli.queues;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.ClientSettings;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.records.Decoder;
import io.minikafka.cli.terminal.BrokenPipe;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.OptionValue;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.config.Settings;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.AcknowledgeType;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.consumer.CorruptRecordException;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.consumer.ShareConsumer;
import io.minikafka.consumer.ShareConsumerConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code queues work}. */
@Command(
        name = "work",
        customSynopsis = "mini-kafka queues work [OPTION]... GROUP [TOPIC]... --exec PROGRAM [ARG]...",
        description = {
            "Runs a program for each record of a queue, one at a time, and renews the lock while it runs."
                    + " Start more workers to process records in parallel.",
            "Exit code 0 accepts the record. Exit code 65 rejects it, so that it is not retried. Any "
                    + "other code releases it for another delivery. A dead letter includes the exit code and the "
                    + "last line of the program's standard error.",
            "If the group does not exist, or the queue does not read a given topic yet, the command asks first. A script needs --create.",
            "The program gets the value on standard input, and the environment variables QUEUE_GROUP, "
                    + "QUEUE_TOPIC, QUEUE_PARTITION, QUEUE_OFFSET, QUEUE_TIMESTAMP, QUEUE_DELIVERY_COUNT and "
                    + "QUEUE_KEY. A header such as trace-id becomes QUEUE_HEADER_TRACE_ID. A key or header that is "
                    + "not text is encoded in Base64, and the name of its variable ends with _BASE64. The key and the headers"
                    + " are limited to 24 KiB in total.",
            "After Ctrl-C or SIGTERM the worker takes no more records, and gives the program one minute to end. With --json,"
                    + " the program's output goes to standard error."
        },
        footer = {
            "Examples:",
            "  mini-kafka queues work mailers --exec ./send.sh",
            "  mini-kafka queues work mailers --decode --time-limit 5m --exec ./send.sh",
            "  mini-kafka queues work mailers --exec sh -c 'mail -s Hi \"$QUEUE_KEY\"'"
        })
public final class QueuesWork extends ClientCommand {
    private static final Duration POLL = Duration.ofMillis(200);

    /** After so many polls without a job, the worker asks why. */
    private static final int IDLE_POLLS = 25;

    private volatile boolean stopping; // written by the shutdown thread

    @Mixin
    private ClientSettings settings;

    @Option(
            names = "--exec",
            required = true,
            arity = "1..*",
            paramLabel = "WORD",
            parameterConsumer = AllWords.class,
            description = "The program and its arguments. This option takes all remaining arguments, so it must come "
                    + "last. No shell interprets them.")
    private List<String> command;

    @Option(
            names = {"-n", "--max"},
            paramLabel = "N",
            description = "Exits after this number of deliveries.")
    private long max = Long.MAX_VALUE;

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "Time limit for one record, such as 90s or 5m. When it is exceeded, the program and its "
                    + "children get SIGTERM, and SIGKILL 5 s later, and the record is released. Default: no limit.")
    private String timeLimit;

    @Option(
            names = "--inherit-stderr",
            description = "Gives the program the worker's standard error instead of a pipe. Dead letters then "
                    + "lack the last line of its error output.")
    private boolean inheritStderr;

    @Option(
            names = "--decode",
            description = "Decodes a value that has a schema to JSON, and sets QUEUE_SCHEMA_ID. A value that does not "
                    + "match its schema is rejected. While the registry is unavailable, the worker keeps the record"
                    + " and waits.")
    private boolean decode;

    @Option(
            names = {"--create", "-y", "--yes"},
            description = "Creates a new group, or adds a topic to the queue, without asking.")
    private boolean create;

    @Parameters(index = "0", paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "TOPIC",
            description = "The topics to take records from. Default: those of the queue.")
    private List<String> topics = new ArrayList<>();

    /** Takes the rest of the command line, also words that look like options of this command. */
    static final class AllWords implements IParameterConsumer {
        @Override
        public void consumeParameters(Stack<String> words, ArgSpec option, CommandSpec spec) {
            if (words.isEmpty()) {
                throw new ParameterException(spec.commandLine(), "--exec needs a program");
            }
            List<String> all = new ArrayList<>();
            while (!words.isEmpty()) {
                all.add(words.pop());
            }
            option.setValue(all);
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        if (max < 1) {
            throw CliException.usage("--max is " + max, "allowed: 1 or more");
        }
        Optional<Duration> limit =
                Optional.ofNullable(timeLimit).map(text -> OptionValue.positiveTime("--time-limit", text));
        JobProcess.requireProgram(command.get(0));
        Map<String, String> all = settings.over(common, ownSettings(), ShareConsumerConfig.KEYS);
        all.keySet().retainAll(Settings.namesOf(ShareConsumerConfig.KEYS));
        try (Session session = new Session(common, AclOperation.READ)) {
            JobReport report = new JobReport(streams, common.json(), session, groupId);
            List<String> chosen = chooseTopics(new WorkerTopics(session, groupId), report);
            try (Decoder decoder = decode ? Decoder.connect(common, streams.err(), "queues work") : null) {
                JobRunner.Program program =
                        new JobRunner.Program(command, limit, common.json(), inheritStderr, streams.err());
                work(
                        all,
                        chosen,
                        new JobRunner(groupId, program, Optional.ofNullable(decoder), report, () -> stopping),
                        report);
            }
        }
        return ExitCode.OK;
    }

    /** Nothing is created before the user has seen the warnings. */
    private List<String> chooseTopics(WorkerTopics known, JobReport report) {
        if (topics.isEmpty()) {
            List<String> found = known.ofQueue();
            if (streams.terminals().err()) {
                report.say("takes the records of " + String.join(", ", found));
            }
            return found;
        }
        List<String> warnings = known.warningsAbout(topics);
        warnings.forEach(report::say);
        if (!warnings.isEmpty() && !create) {
            Confirmation.require(
                    streams,
                    "Let " + groupId + " take the records of " + String.join(", ", topics) + "?",
                    "--create does not ask");
        }
        return topics;
    }

    private void work(Map<String, String> clientSettings, List<String> chosen, JobRunner runner, JobReport report)
            throws InterruptedException {
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        try (ShareConsumer<byte[], byte[]> worker = new MiniKafkaShareConsumer<>(clientSettings, bytes, bytes)) {
            streams.interrupts().on(() -> stopping = true);
            worker.subscribe(chosen);
            for (long done = 0, idlePolls = 0; done < max && !stopping; ) {
                if (++idlePolls % IDLE_POLLS == 0) {
                    report.idle();
                }
                for (ConsumerRecord<byte[], byte[]> record : poll(worker, report)) {
                    HeldJob job = new HeldJob(worker, record);
                    JobResult result = runner.run(job);
                    done++;
                    idlePolls = 0;
                    try {
                        report.print(job, result, job.acknowledge(result, Duration.ofMillis(common.timeoutMs())));
                    } catch (BrokenPipe e) {
                        streams.out().discard();
                        endWithoutReader(done);
                    }
                    // Otherwise the closed pipe would make each job fail until it is dead.
                    if (result.type() != AcknowledgeType.ACCEPT && !common.json() && SharedOutput.hasLostItsReader()) {
                        endWithoutReader(done);
                    }
                }
            }
        }
    }

    /** Exit code 0 would tell a script or a supervisor that the work is done. */
    private void endWithoutReader(long done) {
        if (done < max && !stopping) {
            throw CliException.failed("standard output cannot be written, so this worker takes no more jobs", "");
        }
    }

    private Map<String, String> ownSettings() {
        return Map.of(
                "group.id", groupId,
                "share.acknowledgement.mode", "explicit",
                "share.acquire.mode", "record_limit",
                "max.poll.records", "1",
                "max.poll.interval.ms", Integer.toString(Integer.MAX_VALUE),
                "allow.auto.create.topics", "false");
    }

    private static ConsumerRecords<byte[], byte[]> poll(ShareConsumer<byte[], byte[]> worker, JobReport report) {
        try {
            return worker.poll(POLL);
        } catch (CorruptRecordException e) {
            report.say(e.getMessage() + "; it is released");
            return ConsumerRecords.empty();
        }
    }
}
