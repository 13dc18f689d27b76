package io.minikafka.it.ledger;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.it.cli.Ran;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** What the members and the owners of consumer groups do. */
sealed interface GroupStep extends Step {
    record Consume(String group, String topic, Reading.Ending ending) implements GroupStep {
        @Override
        public void take(Run run) {
            run.ledger.find(topic).ifPresent(source -> {
                Group model = run.ledger.group(group);
                source.partitions.forEach(partition -> model.begin(partition, false));
                Reading reading = new Reading(run, source, ending);
                Ran ran = reading.execute("consume " + topic + " --group " + group + " --json");
                run.enterRecords();
                ReadStep.printed(run, ran).forEach(model::process);
                run.audit();
                reading.check(ran, "a group's command", model::isDoneWith);
                run.reached.add(getClass());
            });
        }
    }

    /** Subscribes to the topic, which need not exist, or assigns itself one partition. */
    record Poll(String group, String topic, OptionalInt partition, boolean fromLatest, Application application)
            implements GroupStep {
        @Override
        public void take(Run run) {
            Map<String, String> settings = settings(run, group);
            if (fromLatest) {
                settings.put("auto.offset.reset", "latest");
            }
            try (Consumer<String, String> consumer =
                    new MiniKafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                if (run.ledger.find(topic).isEmpty()) {
                    run.shell.note("a consumer asks for the partitions of " + topic);
                    consumer.partitionsFor(topic);
                    run.audit();
                }
                run.ledger.find(topic).ifPresent(source -> read(run, consumer, source));
            }
        }

        private void read(Run run, Consumer<String, String> consumer, Topic source) {
            List<Partition> partitions = partition.isEmpty()
                    ? source.partitions
                    : List.of(source.partition(partition.getAsInt() % source.partitions.size()));
            run.shell.note("a consumer of " + group + (fromLatest ? " with auto.offset.reset=latest" : "")
                    + (partition.isEmpty() ? " subscribes to " + topic : " assigns " + partitions) + ", "
                    + application);
            Group model = run.ledger.group(group);
            Map<Partition, Long> firsts = new HashMap<>();
            partitions.forEach(each -> firsts.put(each, model.begin(each, fromLatest)));
            if (partition.isEmpty()) {
                consumer.subscribe(List.of(topic));
            } else {
                consumer.assign(List.of(idOf(partitions.getFirst())));
            }
            Application.Handler handler = (record, isProcessed) -> {
                Entry entry = entryOf(run, record);
                Violation.unless(
                        entry.offset >= firsts.get(entry.partition),
                        "a group has got old records despite latest",
                        entry);
                if (isProcessed) {
                    model.process(entry);
                }
            };
            if (application.poll(
                    run,
                    consumer::poll,
                    handler,
                    () -> partitions.stream()
                            .allMatch(each -> consumer.assignment().contains(idOf(each))
                                    && consumer.position(idOf(each)) >= each.stableEnd))) {
                consumer.commitSync();
                run.reached.add(getClass());
            }
        }

        private static TopicPartition idOf(Partition partition) {
            return new TopicPartition(partition.topic.name, partition.number);
        }
    }

    record Listen(String group, String topic, Application application) implements GroupStep {
        @Override
        public void take(Run run) {
            run.ledger.find(topic).ifPresent(source -> {
                run.shell.note("a listener of " + group + " reads " + topic + ", and " + application.asListener());
                Group model = run.ledger.group(group);
                source.partitions.forEach(partition -> model.begin(partition, false));
                application.listen(
                        run,
                        Listener.forGroup(settings(run, group), topic),
                        (record, isProcessed) -> {
                            if (isProcessed) {
                                model.process(entryOf(run, record));
                            }
                        },
                        () -> model.unread(source).stream()
                                .noneMatch(entry -> entry.isStable() && entry.excuse == null));
                run.reached.add(getClass());
            });
        }
    }

    record Reset(String group, String topic, boolean toLatest) implements GroupStep {
        @Override
        public void take(Run run) {
            String to = toLatest ? "latest" : "earliest";
            if (run.shell.succeeds("groups reset-offsets " + group + " --topic " + topic + " --to " + to + " --yes")) {
                Group model = run.ledger.group(group);
                run.ledger.topic(topic).partitions.forEach(each -> model.reset(each, toLatest ? each.end : 0));
                run.reached.add(getClass());
            }
        }
    }

    record DeleteOffsets(String group, String topic) implements GroupStep {
        @Override
        public void take(Run run) {
            if (run.shell.succeeds("groups delete " + group + " --topic " + topic + " --yes")) {
                run.ledger.find(topic).ifPresent(run.ledger.group(group)::leave);
                run.reached.add(getClass());
            }
        }
    }

    record Delete(String group) implements GroupStep {
        @Override
        public void take(Run run) {
            if (run.shell.succeeds("groups delete " + group + " --yes")) {
                run.ledger.groups.remove(group);
                run.reached.add(getClass());
            }
        }
    }

    static Map<String, String> settings(Run run, String group) {
        Map<String, String> settings = run.site.settings();
        settings.put("group.id", group);
        return settings;
    }

    /** The broker may have written the record, as a dead letter, since the last audit. */
    static Entry entryOf(Run run, ConsumerRecord<String, String> record) {
        if (!run.ledger
                .topic(record.topic())
                .partition(record.partition())
                .entries
                .containsKey(record.offset())) {
            run.enterRecords();
        }
        return run.ledger.received(record.topic(), record.partition(), record.offset(), record.value());
    }
}
