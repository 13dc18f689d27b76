package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides what the commands of clients mean in a cluster: which brokers get the replicas, and who may lead. */
final class Commands {
    private Commands() {}

    static void apply(MetadataCommand command, Draft draft) {
        if (command instanceof MetadataCommand.UseFormat use) {
            if (use.format()
                    > draft.formatInUse()) { // after a full stop, brokers are still registered with their old formats
                MetadataFormat.requireAll(draft.brokers(), use.format());
            }
            draft.useFormat(use.format());
            return;
        }
        if (command instanceof MetadataCommand.ChangeSecurity security) {
            draft.change(security.change());
            return;
        }
        MetadataImage before = draft.image();
        MetadataImage after = command.applyTo(before);
        Optional<TopicImage> topic = after.topic(command.name());
        if (command instanceof MetadataCommand.AlterBrokerConfigs alter) {
            draft.putConfigs(alter.broker(), after.brokerConfigs().of(alter.broker()));
            reviewEligible(name -> true, draft);
        } else if (command instanceof MetadataCommand.AlterGroupConfigs alter) {
            draft.putConfigs(alter.group(), after.groupConfigs());
        } else if (command instanceof MetadataCommand.UseStreamsGroups) {
            draft.useStreamsGroups();
        } else if (command.name().isEmpty()) {
            draft.setNextProducerId(after.nextProducerId());
            draft.setMirrors(after.mirrors());
            putChangedTopics(after, draft); // those that a mirror has released
        } else if (topic.isPresent()) {
            draft.put(Placement.place(topic.get(), draft));
            leaveOutInactive(command.name(), draft);
            reviewEligible(command.name()::equals, draft);
        } else {
            draft.removeTopic(command.name());
            putChangedTopics(after, draft); // those with its dead letters
            before.groupConfigs().byGroup().forEach((group, configs) -> {
                if (!configs.equals(after.groupConfigs().stored(group))) {
                    draft.putConfigs(group, after.groupConfigs());
                }
            });
        }
    }

    private static void putChangedTopics(MetadataImage after, Draft draft) {
        after.topics().values().stream()
                .filter(topic -> !topic.equals(draft.topics().get(topic.name())))
                .forEach(draft::put);
    }

    /** New partitions may have replicas on brokers that do not run now. */
    private static void leaveOutInactive(String topic, Draft draft) {
        draft.partitions((id, partition) ->
                        id.topic().equals(topic) && !partition.isr().stream().allMatch(draft::isActive))
                .forEach(id -> draft.change(
                        id,
                        change -> change.setIsr(draft.partition(id).isr().stream()
                                .filter(draft::isActive)
                                .toList())));
    }

    /** Replicas outside the ISR are no eligible leaders any more if the command has lowered the minimum. */
    private static void reviewEligible(Predicate<String> topics, Draft draft) {
        draft.partitions((id, partition) ->
                        topics.test(id.topic()) && !partition.elr().isEmpty())
                .forEach(id -> draft.change(
                        id, change -> change.setIsr(draft.partition(id).isr())));
    }
}
