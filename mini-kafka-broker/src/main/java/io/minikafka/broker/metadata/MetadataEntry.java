package io.minikafka.broker.metadata;

import io.minikafka.broker.metadata.MetadataChange.ChangeSecurity;
import io.minikafka.broker.metadata.MetadataChange.PutBroker;
import io.minikafka.broker.metadata.MetadataChange.PutBrokerConfigs;
import io.minikafka.broker.metadata.MetadataChange.PutGroupConfigs;
import io.minikafka.broker.metadata.MetadataChange.PutNextProducerId;
import io.minikafka.broker.metadata.MetadataChange.PutPartition;
import io.minikafka.broker.metadata.MetadataChange.PutTopic;
import io.minikafka.broker.metadata.MetadataChange.RemoveBroker;
import io.minikafka.broker.metadata.MetadataChange.RemoveTopic;
import io.minikafka.broker.security.SecurityImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An entry of the metadata log.
 *
 * @param base the version of the image on which the controller has decided
 */
public record MetadataEntry(long base, List<MetadataChange> changes) {
    public MetadataEntry {
        changes = List.copyOf(changes);
    }

    /** The next image; or the same one if another entry came first, for example that of a new controller. */
    public MetadataImage applyTo(MetadataImage image) {
        if (base != image.version()) {
            return image;
        }
        Map<String, TopicImage> topics = new TreeMap<>(image.topics());
        Map<Integer, BrokerImage> brokers = new TreeMap<>(image.brokers());
        Map<String, MirrorImage> mirrors = new TreeMap<>(image.mirrors());
        long nextProducerId = image.nextProducerId();
        int format = image.format();
        boolean mayHaveStreamsGroups = image.mayHaveStreamsGroups();
        SecurityImage security = image.security();
        BrokerConfigs configs = image.brokerConfigs();
        Map<String, List<PartitionImage>> changed = new TreeMap<>(); // copied once, however many partitions change
        Map<String, Map<String, String>> ofGroups = new TreeMap<>();
        for (MetadataChange change : changes) {
            switch (change) {
                case PutTopic put -> {
                    topics.put(put.topic().name(), put.topic());
                    changed.remove(put.topic().name());
                }
                case RemoveTopic remove -> {
                    topics.remove(remove.name());
                    changed.remove(remove.name());
                }
                case PutPartition put ->
                    changed.computeIfAbsent(
                                    put.id().topic(),
                                    topic -> new ArrayList<>(topics.get(topic).replicas()))
                            .set(put.id().partition(), put.partition());
                case MetadataChange.LeaveIsrs leave ->
                    topics.forEach((name, topic) -> leave.applyTo(
                            name, changed.computeIfAbsent(name, same -> new ArrayList<>(topic.replicas()))));
                case PutBroker put -> brokers.put(put.broker().id(), put.broker());
                case RemoveBroker remove -> {
                    brokers.remove(remove.id());
                    configs = configs.with(remove.id(), Map.of());
                }
                case PutBrokerConfigs put -> configs = configs.with(put.broker(), put.configs());
                case PutGroupConfigs put -> ofGroups.put(put.group(), put.configs());
                case ChangeSecurity next -> security = next.change().applyTo(security);
                case PutNextProducerId put -> nextProducerId = put.next();
                case MetadataChange.PutMirror put -> mirrors.put(put.mirror().name(), put.mirror());
                case MetadataChange.RemoveMirror remove -> mirrors.remove(remove.name());
                case MetadataChange.PutFormat put -> format = Math.max(format, put.format());
                case MetadataChange.UseStreamsGroups _ -> mayHaveStreamsGroups = true;
            }
        }
        changed.forEach(
                (name, partitions) -> topics.computeIfPresent(name, (n, topic) -> topic.withReplicas(partitions)));
        GroupConfigs groups =
                ofGroups.isEmpty() ? image.groupConfigs() : image.groupConfigs().with(ofGroups);
        return new MetadataImage(
                image.version() + 1,
                topics,
                brokers,
                nextProducerId,
                security,
                configs,
                groups,
                mirrors,
                format,
                mayHaveStreamsGroups);
    }
}
