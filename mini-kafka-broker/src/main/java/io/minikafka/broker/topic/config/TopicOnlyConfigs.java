package io.minikafka.broker.topic.config;

import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import java.util.List;

/** The topic configs that no broker setting is the default of. */
final class TopicOnlyConfigs {

    static final int MAX_CONSUMED_BY = 100;

    static final Key<List<String>> CONSUMED_BY = new Key<>(
            TopicImage.CONSUMED_BY,
            "",
            Parser.anyNumberOf(Parser.word()),
            "Names of up to " + MAX_CONSUMED_BY
                    + " share groups. A record is deleted once all of these groups have finished it and every"
                    + " earlier record, unless another group still needs it; retention.ms and retention.bytes still apply");
    static final Key<Boolean> DEAD_LETTERS = new Key<>(
            TopicImage.TAKES_DEAD_LETTERS,
            "false",
            Parser.bool(),
            "Whether share groups may write their dead letters to this topic");

    static final Key<Boolean> VALIDATES_KEYS = new Key<>(
            "confluent.key.schema.validation",
            "false",
            Parser.bool(),
            "Whether each key must carry the id of a schema registered under the subject TOPIC-key. Records without a"
                    + " key are accepted");

    static final Key<Boolean> VALIDATES_VALUES = new Key<>(
            "confluent.value.schema.validation",
            "false",
            Parser.bool(),
            "Whether each value must carry the id of a schema registered under the subject TOPIC-value. Tombstones are accepted");

    static final Key<Boolean> VALIDATES_CONTENT = new Key<>(
            "schema.validation.content",
            "false",
            Parser.bool(),
            "Whether the broker also validates the content of keys or values against their schema. It requires"
                    + " confluent.key.schema.validation or confluent.value.schema.validation");

    static final Key<Boolean> REMOTE_STORAGE = new Key<>(
            TopicImage.REMOTE_STORAGE,
            "false",
            Parser.bool(),
            "Whether the topic is tiered: records beyond its local retention are kept only in the bucket. It requires"
                    + " the broker setting bucket.url, and a cleanup.policy without compact");
    static final Key<Boolean> COPY_DISABLED = new Key<>(
            "remote.log.copy.disable",
            "false",
            Parser.bool(),
            "Whether a tiered topic stops applying its local retention. Records in the bucket stay readable, and the"
                    + " backup continues");
    static final Key<Boolean> DELETE_ON_DISABLE = new Key<>(
            TopicImage.DELETE_ON_DISABLE,
            "false",
            Parser.bool(),
            "Whether remote.storage.enable may be turned off, which deletes the records that are only in the bucket");

    private static final String NO_LAG = "Without effect: uploads are not delayed";

    static final List<Key<?>> KEYS = List.of(
            CONSUMED_BY,
            DEAD_LETTERS,
            VALIDATES_KEYS,
            VALIDATES_VALUES,
            VALIDATES_CONTENT,
            ThrottledReplicas.LEADERS,
            ThrottledReplicas.FOLLOWERS,
            REMOTE_STORAGE,
            COPY_DISABLED,
            DELETE_ON_DISABLE,
            new Key<>("remote.copy.lag.ms", "0", Parser.int64(-1, Long.MAX_VALUE), NO_LAG),
            new Key<>("remote.copy.lag.bytes", "-1", Parser.int64(-1, Long.MAX_VALUE), NO_LAG),
            new Key<>(
                    "max.decompressed.message.bytes",
                    "2147483639",
                    Parser.int32(1, 2_147_483_639),
                    "Only the default is accepted, because the broker has its own limit"));

    private TopicOnlyConfigs() {}
}
