package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.DeadLetterSources;
import io.minikafka.broker.metadata.FinishRestore;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MirrorCommand;
import io.minikafka.broker.metadata.TopicImage;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides what the commands of clients mean in a cluster: which brokers get the replicas, and who may lead. */
final class Commands {
    private Commands() {}

    static void apply(MetadataCommand command, Draft draft) {
        switch (command) {
            case MetadataCommand.UseFormat use -> useFormat(use.format(), draft);
            case MetadataCommand.ChangeSecurity security -> draft.change(security.change());
            case MetadataCommand.AlterBrokerConfigs alter -> {
                BrokerConfigs configs = alter.applyTo(draft.image()).brokerConfigs();
                draft.putConfigs(alter.broker(), configs.of(alter.broker()));
                reviewEligible(name -> true, draft);
            }
            case MetadataCommand.AlterGroupConfigs alter ->
                draft.putConfigs(alter.group(), alter.applyTo(draft.image()).groupConfigs());
            case MetadataCommand.UseStreamsGroups _ -> draft.useStreamsGroups();
            case MetadataCommand.CreateTopic _,
                    MetadataCommand.CreatePartitions _,
                    MetadataCommand.RemovePartitions _,
                    MetadataCommand.AlterConfigs _,
                    MetadataCommand.DeleteTopic _,
                    FinishRestore _,
                    DeadLetterSources.Add _,
                    MirrorCommand.OfTopic _ -> changeTopic(command, draft);
            case MetadataCommand.ReserveProducerIds _, MetadataCommand.BeginLeaderEpochs _, MirrorCommand _ -> {
                MetadataImage after = command.applyTo(draft.image());
                draft.setNextProducerId(after.nextProducerId());
                draft.setMirrors(after.mirrors());
                putChangedTopics(after, draft); // those that a mirror has released
            }
        }
    }

    private static void useFormat(int format, Draft draft) {
        // After a full stop, brokers are still registered with their old formats.
        if (format > draft.formatInUse()) {
            MetadataFormat.requireAll(draft.brokers(), format);
        }
        draft.useFormat(format);
    }

    private static void changeTopic(MetadataCommand command, Draft draft) {
        MetadataImage before = draft.image();
        MetadataImage after = command.applyTo(before);
        Optional<TopicImage> topic = after.topic(command.name());
        if (topic.isPresent()) {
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
