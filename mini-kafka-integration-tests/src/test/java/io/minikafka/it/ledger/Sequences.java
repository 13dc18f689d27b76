package io.minikafka.it.ledger;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Draws the steps of a seed, each independently of the others. As in swarm testing, each seed leaves out some kinds of steps
 * and favours others, so that rare combinations get their turn.
 */
final class Sequences {
    private static final int LENGTH = 40;
    private static final List<String> TOPICS = List.of("orders", "jobs", "mails");
    private static final List<String> GROUPS = List.of("audit", "billing");
    private static final List<String> QUEUES = List.of("mailers", "printers");

    private static final List<Map.Entry<String, String>> CONFIGS = List.of(
            Map.entry(Topic.RETENTION_MS, Long.toString(Duration.ofHours(1).toMillis())),
            Map.entry(Topic.RETENTION_MS, Long.toString(Duration.ofDays(2).toMillis())),
            Map.entry(Topic.RETENTION_MS, Long.toString(Duration.ofDays(30).toMillis())),
            Map.entry(Topic.RETENTION_MS, "-1"),
            Map.entry(Topic.RETENTION_BYTES, "300000"),
            Map.entry(Topic.POLICY, "compact"),
            Map.entry(Topic.POLICY, "compact,delete"),
            Map.entry(Topic.POLICY, "delete"));

    private final SplittableRandom random;
    private final List<Supplier<Step>> kinds = new ArrayList<>();
    private final List<Supplier<Step>> creations = new ArrayList<>();
    private final List<String> topics;
    private final List<String> groups;
    private final List<Map.Entry<String, String>> configs;
    private final List<Application.Flaw> flaws;
    private final List<Boolean> fromLatest;

    private Sequences(long seed) {
        this.random = new SplittableRandom(seed);
        this.topics = TOPICS.subList(0, oneOf(1, 1, 2, 2, 3));
        this.groups = GROUPS.subList(0, oneOf(1, 2));
        this.configs = List.of(oneOf(CONFIGS), oneOf(CONFIGS), oneOf(CONFIGS));
        this.flaws = List.of(Application.Flaw.NONE, oneOf(Application.Flaw.values()));
        this.fromLatest = List.of(random.nextBoolean(), random.nextBoolean());
    }

    static List<Step> of(long seed) {
        Sequences sequences = new Sequences(seed);
        sequences.chooseKinds();
        List<Step> steps = new ArrayList<>();
        while (steps.size() < sequences.topics.size()) { // or the first write would create nearly every topic
            steps.add(sequences.oneOf(sequences.creations).get());
        }
        while (steps.size() < LENGTH) {
            steps.add(sequences.oneOf(sequences.kinds).get());
        }
        steps.add(new CatchUp());
        return steps;
    }

    private void chooseKinds() {
        always(7, () -> new WriteStep.Write(records(Optional.empty())));
        always(
                5,
                () -> new SiteStep.Pass(
                        oneOf(
                                Duration.ofMinutes(10),
                                Duration.ofHours(2),
                                Duration.ofDays(4),
                                Duration.ofDays(8),
                                Duration.ofDays(35)),
                        random.nextBoolean()));
        sometimes(1, () -> new SiteStep.Restart(random.nextBoolean()));
        if (configs.stream().anyMatch(config -> config.getKey().equals(Topic.RETENTION_BYTES))) {
            sometimes(2, () -> new WriteStep.Fill(topic()));
        }
        List<Delay> delays = List.of(oneOf(Delay.values()), oneOf(Delay.values()));
        sometimes(2, () -> new WriteStep.Write(records(Optional.of(oneOf(delays)))));
        if (random.nextBoolean()) {
            always(3, () -> new WriteStep.WriteInTransaction(records(Optional.empty())));
            always(2, () -> new WriteStep.EndTransaction(random.nextBoolean()));
        }
        chooseForTopics();
        chooseForGroups();
        if (random.nextInt(4) > 0) {
            chooseForQueues();
        }
        if (random.nextInt(3) == 0) {
            always(4, () -> new AccessStep.ChangeAcl(acl(), random.nextInt(4) > 0));
            always(1, () -> new AccessStep.ReadAsAnalyst(anyTopic()));
            sometimes(1, AccessStep.ChangePassword::new);
        }
    }

    private void chooseForTopics() {
        creating(
                1,
                () -> new TopicStep.Create(
                        topic(),
                        random.nextInt(1, 4),
                        random.nextInt(3) > 0 ? Optional.of(oneOf(configs)) : Optional.empty()));
        sometimes(2, () -> new TopicStep.Configure(topic(), oneOf(configs), random.nextBoolean()));
        sometimes(2, () -> new TopicStep.Grow(topic(), random.nextBoolean()));
        sometimes(1, () -> new TopicStep.Trim(topic()));
        sometimes(1, () -> new TopicStep.Delete(topic()));
        sometimes(1, () -> new ReadStep.Export(anyTopic(), random.nextBoolean(), oneOf(Reading.Ending.values())));
        sometimes(1, () -> new ReadStep.Count(anyTopic(), oneOf(Reading.Ending.values())));
        sometimes(
                2,
                () -> new ReadStep.Copy(
                        topic(), oneOf(TOPICS), random.nextBoolean(), random.nextInt(4) == 0, ending()));
    }

    private void chooseForGroups() {
        sometimes(2, () -> new GroupStep.Consume(oneOf(groups), anyTopic(), ending()));
        sometimes(
                3,
                () -> new GroupStep.Poll(
                        oneOf(groups), anyTopic(), OptionalInt.empty(), oneOf(fromLatest), application()));
        sometimes(
                3,
                () -> new GroupStep.Poll(
                        oneOf(groups), topic(), OptionalInt.of(random.nextInt(4)), oneOf(fromLatest), application()));
        sometimes(1, () -> new GroupStep.Listen(oneOf(groups), topic(), application()));
        sometimes(1, () -> new GroupStep.Reset(oneOf(groups), topic(), random.nextBoolean()));
        sometimes(
                1,
                () -> topics.size() == 2
                        ? new GroupStep.DeleteOffsets(oneOf(groups), topics.getFirst())
                        : new GroupStep.Delete(oneOf(groups)));
    }

    private void chooseForQueues() {
        always(
                7,
                () -> new WorkerStep.Receive(
                        oneOf(QUEUES), topic(), oneOf(1, 3, 100), oneOf("accept", "reject", "reject", "release")));
        sometimes(2, () -> new WorkerStep.Poll(oneOf(QUEUES), topic(), application()));
        sometimes(1, () -> new WorkerStep.Listen(oneOf(QUEUES), topic(), application()));
        creating(3, () -> new QueueStep.Create(oneOf(QUEUES), topic(), random.nextInt(4) == 0));
        sometimes(2, () -> new QueueStep.Apply(oneOf(QUEUES), topic()));
        sometimes(1, () -> new QueueStep.NameDeadLetters(oneOf(QUEUES), random.nextBoolean()));
        sometimes(2, () -> new QueueStep.Redrive(oneOf(QUEUES)));
        sometimes(1, () -> new QueueStep.Purge(oneOf(QUEUES)));
        sometimes(1, () -> new QueueStep.Delete(oneOf(QUEUES)));
    }

    private void creating(int weight, Supplier<Step> kind) {
        creations.add(kind);
        sometimes(weight, kind);
    }

    private void always(int weight, Supplier<Step> kind) {
        kinds.addAll(Collections.nCopies(weight, kind));
    }

    private void sometimes(int weight, Supplier<Step> kind) {
        always(weight * oneOf(0, 0, 1, 1, 2), kind);
    }

    private Writer.Records records(Optional<Delay> delay) {
        return new Writer.Records(topic(), random.nextInt(1, 7), random.nextInt(12), 0, delay);
    }

    private Application application() {
        return new Application(oneOf(flaws), random.nextInt(3));
    }

    private Acls.Rule acl() {
        return random.nextInt(3) == 0
                ? new Acls.Rule(topic() + oneOf("", "*"), true)
                : new Acls.Rule(oneOf("*", "dlq.*", anyTopic(), topic()), false);
    }

    /** For a command that changes something. After a short timeout, a slow machine would leave its work half done. */
    private Reading.Ending ending() {
        return oneOf(Reading.Ending.COMMIT, Reading.Ending.ABORT);
    }

    private String topic() {
        return oneOf(topics);
    }

    private String anyTopic() {
        return random.nextInt(4) == 0 ? Topic.deadLettersOf(topic()) : topic();
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
