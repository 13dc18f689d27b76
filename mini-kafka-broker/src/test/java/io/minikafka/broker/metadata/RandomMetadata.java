package io.minikafka.broker.metadata;

import io.minikafka.broker.metadata.MetadataChange.ChangeSecurity;
import io.minikafka.broker.metadata.MetadataChange.PutBroker;
import io.minikafka.broker.metadata.MetadataChange.PutNextProducerId;
import io.minikafka.broker.metadata.MetadataChange.PutPartition;
import io.minikafka.broker.metadata.MetadataChange.PutTopic;
import io.minikafka.broker.metadata.MetadataChange.RemoveBroker;
import io.minikafka.broker.metadata.MetadataChange.RemoveTopic;
import io.minikafka.broker.security.Logouts;
import io.minikafka.broker.security.QuotaEntity;
import io.minikafka.broker.security.ScramCredential;
import io.minikafka.broker.security.SecurityChange;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.security.TokenImage;
import io.minikafka.broker.security.UserImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.sasl.ScramMechanism;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Images and entries with any values in all fields. */
final class RandomMetadata {
    private static final String[] TEXTS = {"orders", "größe-✓", "a\"b\\c\n", "", "0"};

    private final Random random;

    RandomMetadata(long seed) {
        random = new Random(seed);
    }

    MetadataImage image() {
        return new MetadataImage(
                number(),
                some(this::topic).collect(Collectors.toMap(TopicImage::name, Function.identity(), (a, b) -> a)),
                some(this::broker).collect(Collectors.toMap(BrokerImage::id, Function.identity(), (a, b) -> a)),
                number(),
                random.nextBoolean() ? SecurityImage.EMPTY : security(),
                BrokerConfigs.EMPTY.with(BrokerConfigs.ALL, configs()).with(id(), configs()),
                GroupConfigs.EMPTY.with(Map.of(text(), configs())),
                some(this::mirror).collect(Collectors.toMap(MirrorImage::name, Function.identity(), (a, b) -> a)),
                1 + random.nextInt(MetadataFormat.NEWEST),
                random.nextBoolean());
    }

    private MirrorImage mirror() {
        return new MirrorImage(
                text(),
                text(),
                configs(),
                text(),
                text(),
                number() - 1,
                number(),
                text(),
                random.nextBoolean(),
                one(MirrorState.class),
                random.nextBoolean(),
                random.nextBoolean(),
                random.nextBoolean(),
                number(),
                number(),
                MirrorHistory.EMPTY
                        .withCopied(one(MirrorHistory.Kind.class), fingerprints())
                        .withLeft(some(this::text).toList()));
    }

    private Set<Long> fingerprints() {
        return some(random::nextLong).collect(Collectors.toSet());
    }

    private Map<Integer, TopicMirror.Progress> progress() {
        return some(this::id)
                .collect(Collectors.toMap(
                        Function.identity(),
                        id -> new TopicMirror.Progress(id() - 1, number(), id() - 2),
                        (a, b) -> a));
    }

    private Map<Integer, String> stopped() {
        return some(this::id).collect(Collectors.toMap(Function.identity(), id -> text(), (a, b) -> a));
    }

    MetadataCommand mirrorCommand() {
        return switch (random.nextInt(15)) {
            case 14 ->
                new MirrorCommand.ListTopics(
                        text(),
                        number(),
                        new MirrorTopics(
                                2, List.of(new MirrorTopics.Offsets(text(), number(), number(), number(), number()))));
            case 0 -> new MirrorCommand.Create(mirror(), number());
            case 1 ->
                new MirrorCommand.ChangeState(
                        text(),
                        number(),
                        one(MirrorState.class),
                        random.nextBoolean(),
                        random.nextBoolean(),
                        number(),
                        some(this::text).toList());
            case 2 ->
                new MirrorCommand.Reconfigure(
                        text(),
                        Optional.of(configs()).filter(set -> random.nextBoolean()),
                        random.nextBoolean() ? OptionalLong.of(number()) : OptionalLong.empty());
            case 3 -> new MirrorCommand.Finish(text(), number(), number());
            case 4 -> new MirrorCommand.Remove(text());
            case 5 -> new MirrorCommand.Mark(text(), text(), text(), text(), random.nextInt(3));
            case 6 -> new MirrorCommand.Confirm(text(), text(), text());
            case 7 -> new MirrorCommand.Release(text(), text(), text());
            case 8 -> new MirrorCommand.Follow(text(), text(), text(), id(), random.nextInt(3), configs());
            case 9 -> new MirrorCommand.Stop(text(), text(), text(), stopped());
            case 10 -> new MirrorCommand.Remember(text(), one(MirrorHistory.Kind.class), fingerprints());
            case 11 ->
                new MirrorCommand.Leave(text(), number(), some(this::text).toList());
            case 12 -> new MirrorCommand.Advance(text(), text(), text(), progress());
            default -> new MetadataCommand.CreateTopic(topic());
        };
    }

    private Map<String, String> configs() {
        return some(this::text).collect(Collectors.toMap(Function.identity(), name -> text(), (a, b) -> a));
    }

    MetadataEntry entry() {
        return new MetadataEntry(number(), some(this::change).toList());
    }

    private MetadataChange change() {
        return switch (random.nextInt(13)) {
            case 0 -> new PutTopic(topic());
            case 1 -> new RemoveTopic(text());
            case 2 -> new PutPartition(new TopicPartition(text(), id()), partition());
            case 3 -> new PutBroker(broker());
            case 4 -> new RemoveBroker(id());
            case 5 -> new ChangeSecurity(securityChange());
            case 6 -> new MetadataChange.PutBrokerConfigs(id(), configs());
            case 7 -> new MetadataChange.PutGroupConfigs(text(), configs());
            case 8 -> new MetadataChange.PutMirror(mirror());
            case 9 -> new MetadataChange.RemoveMirror(text());
            case 10 -> new MetadataChange.UseStreamsGroups();
            case 11 ->
                new MetadataChange.LeaveIsrs(id(), Map.of(text(), some(this::id).toList()));
            default -> new PutNextProducerId(number());
        };
    }

    private SecurityImage security() {
        return new SecurityImage(
                text(),
                some(this::user).collect(Collectors.toMap(UserImage::name, Function.identity(), (a, b) -> a)),
                some(this::token).collect(Collectors.toMap(TokenImage::id, Function.identity(), (a, b) -> a)),
                some(this::acl).collect(Collectors.toSet()),
                some(this::entity).collect(Collectors.toMap(Function.identity(), entity -> quotas(), (a, b) -> a)),
                new Logouts(
                        number(),
                        some(this::text)
                                .collect(Collectors.toMap(
                                        Function.identity(), user -> List.of(number(), number()), (a, b) -> a))));
    }

    private SecurityChange securityChange() {
        return switch (random.nextInt(9)) {
            case 0 -> new SecurityChange.PutUser(user(), number(), acls());
            case 1 -> new SecurityChange.RemoveUser(text());
            case 2 -> new SecurityChange.PutToken(token());
            case 3 -> new SecurityChange.RemoveToken(text());
            case 4 -> new SecurityChange.PutAcls(acls());
            case 5 -> new SecurityChange.RemoveAcls(acls());
            case 6 -> new SecurityChange.ChangeQuotas(entity(), changedQuotas());
            case 7 -> new SecurityChange.LogOut(new Logouts.Session(text(), number()));
            default -> new SecurityChange.PutCookieKey(text());
        };
    }

    private UserImage user() {
        Map<ScramMechanism, ScramCredential> credentials = some(() -> one(ScramMechanism.class))
                .collect(Collectors.toMap(
                        Function.identity(),
                        mechanism -> new ScramCredential(text(), text(), text(), 1 + id() / 2),
                        (a, b) -> a));
        return new UserImage(text(), random.nextBoolean(), number(), credentials);
    }

    private TokenImage token() {
        return new TokenImage(text(), text(), text(), number(), number());
    }

    /** In the order in which they are written. */
    private List<Acl> acls() {
        return some(this::acl).sorted(Comparator.comparing(Acl::toString)).toList();
    }

    private Acl acl() {
        return new Acl(
                one(ResourceType.class),
                one(PatternType.class),
                text(),
                text(),
                text(),
                one(AclOperation.class),
                one(AclPermission.class));
    }

    private QuotaEntity entity() {
        return new QuotaEntity(random.nextBoolean() ? null : text(), random.nextBoolean() ? null : text());
    }

    private Map<String, Double> quotas() {
        return some(this::text)
                .collect(Collectors.toMap(
                        name -> name, name -> random.nextBoolean() ? number() : random.nextDouble(), (a, b) -> a));
    }

    private Map<String, Optional<Double>> changedQuotas() {
        Map<String, Optional<Double>> changes = new HashMap<>();
        quotas().forEach((name, value) -> changes.put(name, Optional.of(value).filter(set -> random.nextBoolean())));
        return changes;
    }

    private <E extends Enum<E>> E one(Class<E> type) {
        E[] constants = type.getEnumConstants();
        return constants[random.nextInt(constants.length)];
    }

    private TopicImage topic() {
        List<PartitionImage> partitions = random.nextBoolean()
                ? List.of(PartitionImage.WITHOUT_CLUSTER, PartitionImage.WITHOUT_CLUSTER)
                : Stream.concat(Stream.of(partition()), some(this::partition)).toList();
        Map<String, String> configs =
                some(this::text).collect(Collectors.toMap(name -> name, name -> text(), (a, b) -> a));
        long createdMs = random.nextBoolean() ? TopicImage.UNKNOWN : number();
        Optional<TopicMirror> mirror = Optional.of(
                        new TopicMirror(text(), text(), random.nextBoolean(), stopped(), progress()))
                .filter(set -> random.nextBoolean());
        return new TopicImage(
                text(),
                text(),
                partitions,
                random.nextInt(5) - 1,
                configs,
                createdMs,
                mirror,
                random.nextInt(3),
                random.nextBoolean()
                        ? Optional.empty()
                        : Optional.of(
                                new TopicRestore("saved", random.nextLong(), random.nextLong(), random.nextBoolean())),
                random.nextBoolean() ? List.of() : List.of(text(), text()));
    }

    private PartitionImage partition() {
        return new PartitionImage(
                Stream.concat(Stream.of(id()), some(this::id)).toList(),
                some(this::id).toList(),
                some(this::id).toList(),
                some(this::id).toList(),
                some(this::id).toList(),
                some(this::id).toList(),
                random.nextBoolean() ? PartitionImage.NO_LEADER : id(),
                id(),
                id(),
                random.nextInt(3) - 1,
                random.nextInt(3));
    }

    private BrokerImage broker() {
        BrokerImage.State[] states = BrokerImage.State.values();
        return new BrokerImage(
                id(),
                text(),
                number(),
                text(),
                random.nextInt(65_536),
                text(),
                1 + random.nextInt(3),
                states[random.nextInt(states.length)],
                random.nextBoolean(),
                List.of(),
                NodeRole.COMBINED);
    }

    private <T> Stream<T> some(Supplier<T> element) {
        return IntStream.range(0, random.nextInt(4)).mapToObj(i -> element.get());
    }

    private String text() {
        return TEXTS[random.nextInt(TEXTS.length)] + (random.nextBoolean() ? "" : id());
    }

    private int id() {
        return random.nextInt() >>> (1 + random.nextInt(31));
    }

    private long number() {
        return random.nextLong() >>> (1 + random.nextInt(63));
    }
}
