package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataChange;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A controller with the topic orders, whose brokers and replicas do only what a test says. */
final class OperatedCluster {
    final Controller controller = new Controller(1000, ElectionConfig.DEFAULT);
    MetadataImage image;

    /** The brokers have the ids from 1 on. Both partitions have the same replicas. */
    OperatedCluster(int brokers, int factor, Integer... replicas) {
        PartitionImage partition = PartitionImage.create(List.of(replicas));
        TopicImage orders = new TopicImage("orders", "id", List.of(partition, partition), factor, Map.of(), 0);
        image = new MetadataImage(9, Map.of("orders", orders), Map.of(), 0, SecurityImage.EMPTY);
        for (int id = 1; id <= brokers; id++) {
            put(id);
        }
        settle();
    }

    void start(int id) {
        put(id);
        settle();
    }

    private void put(int id) {
        BrokerImage broker = new BrokerImage(id, "folder", 1, "host", 9092, BrokerImage.State.ACTIVE, false);
        image = new MetadataEntry(image.version(), List.of(new MetadataChange.PutBroker(broker))).applyTo(image);
        controller.damaged.report(id, Set.of());
    }

    /** These brokers report that their replicas of orders-0 wait for a repair. */
    void damage(int... ids) {
        for (int id : ids) {
            controller.damaged.report(id, Set.of(new TopicPartition("orders", 0)));
        }
        settle();
    }

    void kill(int id) {
        ask(new ControllerRequest.BrokerGone(id, 1));
    }

    void remove(int id) {
        ask(new ControllerRequest.RemoveBroker(id, DataLoss.REFUSED));
    }

    void move(int number, Integer... target) {
        ask(new ControllerRequest.ReassignPartition(new TopicPartition("orders", number), List.of(target), true));
    }

    /** All running replicas join the ISR. */
    void catchUp() {
        Draft draft = new Draft(image, 0);
        for (TopicPartition id : image.existing("orders").partitions()) {
            List<Integer> running = draft.partition(id).replicas().stream()
                    .filter(draft::isActive)
                    .toList();
            draft.change(id, change -> change.setIsr(running));
        }
        image = new MetadataEntry(image.version(), draft.changes()).applyTo(image);
        settle();
    }

    List<Integer> replicas(int number) {
        return image.existing("orders").replicas().get(number).replicas();
    }

    /** Throws the refusal. */
    void ask(ControllerRequest request) {
        decide(List.of(request)).answers().get(0).refusal().ifPresent(refusal -> {
            throw refusal;
        });
        settle();
    }

    void settle() {
        for (int round = 0; !decide(List.of()).changes().isEmpty(); round++) {
            assertThat(round).as("decisions without a cause").isLessThan(10);
        }
    }

    private Decision decide(List<ControllerRequest> requests) {
        Decision decision = controller.decide(image, requests, 0);
        for (MetadataEntry entry : decision.entries(image.version())) {
            image = entry.applyTo(image);
        }
        return decision;
    }
}
