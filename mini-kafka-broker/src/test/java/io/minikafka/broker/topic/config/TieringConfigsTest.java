package io.minikafka.broker.topic.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TieringConfigsTest {
    private static final Map<String, String> TIERED = Map.of("remote.storage.enable", "true");
    private static final Map<String, String> DEFAULTS = TopicConfig.defaults(Map.of("log.retention.ms", "100"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            retention.bytes=50                                  | 100 | 50 |
            local.retention.ms=0 local.retention.bytes=7        | 0   | 7  |
            local.retention.ms=100 retention.bytes=-5           | 100 | -1 |
            local.retention.ms=-1 retention.ms=-1               | -1  | -1 |
            local.retention.ms=9 cleanup.policy=                | 9   | -1 |
            local.retention.ms=100 remote.log.copy.disable=true | 100 | -1 |
            local.retention.ms=9 remote.log.copy.disable=true   | 100 | -1 | the same as retention.ms
            local.retention.ms=101                              | 100 | -1 | at most retention.ms, which is 100
            local.retention.ms=-1                               | 100 | -1 | is -1 (no limit)
            local.retention.bytes=1 retention.bytes=0           | 100 | 0  | at most retention.bytes
            cleanup.policy=delete,compact                       | 100 | -1 | cleanup.policy has compact
            """)
    void theLocalRetentionNeverExceedsTheTotalOne(String given, long ms, long bytes, String problem) {
        Map<String, String> configs = new HashMap<>(TIERED);
        for (String config : given.split(" ", -1)) {
            String[] sides = config.split("=", 2);
            configs.put(sides[0], sides[1]);
        }

        assertThat(TopicConfig.ofStored(configs, DEFAULTS, false).localRetention())
                .contains(new RetentionConfig(ms, bytes));
        assertThat(TieringSupport.AVAILABLE.problems(configs, DEFAULTS))
                .hasSize(problem == null ? 0 : 1)
                .allMatch(text -> text.contains(problem));
    }

    @Test
    void otherTopicsHaveNoLocalRetention() {
        assertThat(TopicConfig.ofStored(Map.of("local.retention.ms", "1"), DEFAULTS, false)
                        .localRetention())
                .isEmpty();
        assertThat(TopicConfig.ofStored(TIERED, DEFAULTS, true).localRetention())
                .isEmpty();
    }

    @Test
    void aLaterDefaultDoesNotCompactATieredTopic() {
        Map<String, String> defaults = TopicConfig.defaults(Map.of("log.cleanup.policy", "compact"));

        assertThat(TopicConfig.ofStored(TIERED, defaults, false).log().compaction())
                .isEmpty();
    }

    @Test
    void aCommandFromAStaleImageCannotTurnOffTiering() {
        MetadataCommand command = new MetadataCommand.AlterConfigs("clicks", Map.of(), Set.of("remote.storage.enable"));
        MetadataImage ofController = new MetadataCommand.CreateTopic(new TopicImage("clicks", "id", 1, 1, TIERED, 0))
                .applyTo(MetadataImage.EMPTY);

        assertThatThrownBy(() -> command.applyTo(ofController))
                .hasMessageContaining("remote.log.delete.on.disable=true");
    }
}
