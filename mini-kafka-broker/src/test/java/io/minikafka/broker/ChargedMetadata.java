package io.minikafka.broker;

import io.minikafka.broker.config.CommandLineOptions;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.MetadataBytes;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.overload.Charged;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.AclAuthorizer;
import io.minikafka.broker.security.QuotaEntity;
import io.minikafka.broker.security.ScramCredential;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.security.TokenImage;
import io.minikafka.broker.security.UserImage;
import io.minikafka.broker.storage.OpenFiles;
import io.minikafka.broker.topic.Topics;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.sasl.ScramMechanism;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.util.Files;
import org.junit.jupiter.api.Named;

/** What a running broker keeps for its metadata, and for its partitions. */
public final class ChargedMetadata {

    private static final int COUNT = 5_000;

    private ChargedMetadata() {}

    public static Stream<Named<Supplier<Charged>>> kinds() {
        return Stream.of(
                Named.of("a partition", () -> topics(20, 80, Map.of())),
                Named.of(
                        "a topic with configs",
                        () -> topics(
                                300,
                                1,
                                Map.of("retention.ms", "60000", "segment.ms", "60000", "cleanup.policy", "compact"))),
                Named.of("the configs of a group", ChargedMetadata::groupConfigs),
                Named.of(
                        "a user",
                        () -> security(new SecurityImage(
                                "", each(i -> "user-" + i, ChargedMetadata::user), Map.of(), Set.of(), Map.of()))),
                Named.of(
                        "a token",
                        () -> security(new SecurityImage(
                                "", Map.of(), each(i -> "token-" + i, ChargedMetadata::token), Set.of(), Map.of()))),
                Named.of(
                        "a quota",
                        () -> security(new SecurityImage(
                                "",
                                Map.of(),
                                Map.of(),
                                Set.of(),
                                each(
                                        i -> new QuotaEntity("user-" + i, null),
                                        entity -> Map.of(parsed(QuotaEntity.PRODUCER_BYTE_RATE), 1e6))))),
                Named.of("the only ACL of a topic", () -> acls(1)),
                Named.of("one of a topic's ACLs", () -> acls(5)));
    }

    /** Compares two brokers, because a deletion of the topics would free their memory only later. */
    private static Charged topics(int topics, int partitions, Map<String, String> configs) {
        Path data = Files.newTemporaryFolder().toPath();
        long before;
        try (Broker small = brokerWith(data.resolve("small"), 1, partitions, configs)) {
            before = bytes(small);
        }
        AtomicReference<Broker> running =
                new AtomicReference<>(brokerWith(data.resolve("large"), 1 + topics, partitions, configs));
        Runnable replace = () -> {
            running.get().close();
            running.set(brokerWith(data.resolve("small again"), 1, partitions, configs));
        };
        return new Charged(topics * partitions, () -> bytes(running.get()) - before, replace)
                .in(data, () -> running.get().close());
    }

    /** Each partition has had a record, so its file is open. */
    private static Broker brokerWith(Path data, int topics, int partitions, Map<String, String> configs) {
        Broker broker = start(data);
        IntStream.range(0, topics)
                .mapToObj(i -> broker.state()
                        .topics()
                        .create(Access.BROKER, new Topics.Spec("orders-" + i, partitions, 1, parsed(configs))))
                .toList()
                .forEach(CompletableFuture::join);
        broker.state().registry().partitions().stream()
                .filter(partition -> partition.id().topic().startsWith("orders-"))
                .forEach(partition -> partition.log().append(Batches.batch(System.currentTimeMillis(), "a"), 0));
        return broker;
    }

    private static Broker start(Path data) {
        try {
            String[] options = {
                "--broker-id",
                "1",
                "--port",
                "0",
                "--data-dir",
                data.toString(),
                "--set",
                "offsets.topic.num.partitions=1"
            };
            return Broker.start(CommandLineOptions.parse(options, Map.of()).config());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long bytes(Broker broker) {
        return MetadataBytes.of(broker.metadata().image())
                + (long) OpenFiles.BYTES_OF_PARTITION
                        * broker.state().registry().partitions().size();
    }

    private static Charged groupConfigs() {
        GroupConfigs configs = GroupConfigs.EMPTY.with(each(
                i -> "group-" + i,
                group -> parsed(Map.of("share.ordering", "key", "share.delivery.count.limit", "10"))));
        MetadataImage none = MetadataImage.EMPTY;
        return Charged.heldBy(
                new MetadataImage(
                        0,
                        Map.of(),
                        Map.of(),
                        0,
                        none.security(),
                        none.brokerConfigs(),
                        configs,
                        Map.of(),
                        none.format(),
                        false),
                COUNT,
                MetadataBytes::of);
    }

    private static UserImage user(String name) {
        Map<ScramMechanism, ScramCredential> credentials = new HashMap<>();
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            credentials.put(
                    mechanism, ScramCredential.of(mechanism, new byte[24], new byte[32], ScramCredential.ITERATIONS));
        }
        return new UserImage(name, false, 1, credentials);
    }

    private static TokenImage token(String id) {
        return new TokenImage(id, parsed("ann"), "h".repeat(44), 1, 0);
    }

    private static Charged acls(int ofEachTopic) {
        Set<Acl> acls = IntStream.range(0, COUNT)
                .mapToObj(i -> Acl.of(
                        AclPermission.ALLOW,
                        Acl.principal("user-" + i % 100),
                        parsed(Acl.ANY),
                        AclOperation.READ,
                        ResourceType.TOPIC,
                        "orders-" + i / ofEachTopic))
                .collect(Collectors.toSet());
        return security(new SecurityImage("", Map.of(), Map.of(), acls, Map.of()));
    }

    private static Charged security(SecurityImage image) {
        record Secured(MetadataImage metadata, AclAuthorizer authorizer) {}
        AclAuthorizer authorizer = new AclAuthorizer(Set.of(), false, null);
        authorizer.update(image, Map.of());
        return Charged.heldBy(
                new Secured(new MetadataImage(0, Map.of(), Map.of(), 0, image), authorizer),
                COUNT,
                held -> MetadataBytes.of(held.metadata));
    }

    private static <K, V> Map<K, V> each(IntFunction<K> key, Function<K, V> value) {
        return IntStream.range(0, COUNT).mapToObj(key).collect(Collectors.toMap(own -> own, value));
    }

    private static Map<String, String> parsed(Map<String, String> configs) {
        return configs.entrySet().stream()
                .collect(Collectors.toMap(config -> parsed(config.getKey()), config -> parsed(config.getValue())));
    }

    /** A string of its own, as a parser makes it. */
    private static String parsed(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
