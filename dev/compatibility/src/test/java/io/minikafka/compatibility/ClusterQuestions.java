package io.minikafka.compatibility;

import io.minikafka.it.compatibility.KafkaClients;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** The cluster, its disks, and what tools ask about users and transactions. */
final class ClusterQuestions {
    private final KafkaClients clients;
    private final Admin admin;
    private final Answers answers;

    ClusterQuestions(KafkaClients clients, Admin admin, Answers answers) {
        this.clients = clients;
        this.admin = admin;
        this.answers = answers;
    }

    void ask() {
        TopicPartition orders = new TopicPartition("orders", 0);
        answers.see(
                "nodes",
                () -> admin.describeCluster().nodes().get().stream()
                        .map(node -> node.id()
                                + (clients.address().equals(node.host() + ":" + node.port()) ? " here" : "")
                                + (node.hasRack() ? " " + node.rack() : "")
                                + (node.isFenced() ? " fenced" : ""))
                        .toList());
        answers.see(
                "controller", () -> admin.describeCluster().controller().get().id());
        answers.see(
                "operations on the cluster",
                () -> admin.describeCluster().authorizedOperations().get());
        answers.see(
                "disks",
                () -> admin.describeLogDirs(List.of(1))
                        .allDescriptions()
                        .get()
                        .get(1)
                        .size());
        answers.see(
                "disks of an unknown broker",
                () -> admin.describeLogDirs(List.of(7)).allDescriptions().get().size());
        answers.see(
                "where a replica lies",
                () -> admin.describeReplicaLogDirs(List.of(new TopicPartitionReplica("orders", 0, 1)))
                        .all()
                        .get()
                        .size());
        answers.see(
                "reassignments",
                () -> admin.listPartitionReassignments().reassignments().get());
        answers.see(
                "reassign a partition to where it is",
                () -> admin.alterPartitionReassignments(
                                Map.of(orders, Optional.of(new NewPartitionReassignment(List.of(1)))))
                        .all()
                        .get());
        answers.see(
                "elect leaders",
                () -> admin.electLeaders(ElectionType.PREFERRED, Set.of(orders))
                        .all()
                        .get());
        answers.see(
                "features",
                () -> admin.describeFeatures().featureMetadata().get().finalizedFeatures().keySet().stream()
                        .sorted()
                        .toList());
        answers.see(
                "quorum",
                () -> admin.describeMetadataQuorum().quorumInfo().get().leaderId());
        answers.see(
                "acls", () -> admin.describeAcls(AclBindingFilter.ANY).values().get());
        answers.see(
                "quotas",
                () -> admin.describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get());
        answers.see("users", () -> admin.describeUserScramCredentials().all().get());
        answers.see("transactions", () -> admin.listTransactions().all().get());
        answers.see(
                "producers",
                () -> admin.describeProducers(List.of(orders)).all().get().size());
        answers.see(
                "delegation tokens",
                () -> admin.describeDelegationToken().delegationTokens().get());
        answers.see(
                "resources with metrics",
                () -> admin.listConfigResources(
                                Set.of(ConfigResource.Type.CLIENT_METRICS), new ListConfigResourcesOptions())
                        .all()
                        .get());
    }
}
