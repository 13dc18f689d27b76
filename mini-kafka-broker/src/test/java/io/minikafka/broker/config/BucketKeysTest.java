package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.ConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BucketKeysTest {

    private static Optional<BucketConfig> bucket(String settings) {
        Map<String, String> given = new HashMap<>(Map.of("broker.id", "1", "data.dir", "/var/lib/broker"));
        for (String setting : settings.split(";", -1)) {
            String[] nameAndValue = setting.split("=", 2);
            given.put(nameAndValue[0], nameAndValue[1]);
        }
        return BrokerConfig.of(given).bucket();
    }

    @Test
    void aUrlIsEnough() {
        assertThat(bucket("bucket.url=s3://acme/kafka/"))
                .contains(new BucketConfig(
                        "s3://acme/kafka",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofSeconds(10),
                        Duration.ofDays(1),
                        1L << 30,
                        Duration.ofDays(7),
                        1 << 20,
                        Optional.empty()));
        assertThat(bucket("bucket.url=file:///mnt/my backup").orElseThrow().directory())
                .contains(Path.of("/mnt/my backup"));
    }

    @Test
    void anEmptyUrlTurnsOffTheBucketOfASettingsFile() {
        assertThat(bucket("bucket.url=;bucket.region=eu-central-1")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bucket.url=/mnt/backup | file:///DIRECTORY
            bucket.url=file://backup | three slashes
            bucket.url=s3://Acme | s3://BUCKET
            bucket.url=s3://acme/../other | s3://BUCKET
            bucket.url=gs://acme | s3://BUCKET
            bucket.url=file:///var/lib/broker/backup | outside the data directory
            bucket.url=s3://acme;bucket.endpoint=localhost:9000 | https://HOST:PORT
            bucket.url=s3://acme;bucket.region=eu central | such as eu-central-1
            bucket.url=file:///mnt/backup;bucket.region=eu-central-1 | only if bucket.url begins with s3://
            bucket.url=s3://acme;bucket.interval.ms=99 | 100
            bucket.url=s3://acme;bucket.encryption=kms | AES256, aws:kms
            bucket.url=s3://acme;bucket.kms.key.id=alias/backup | with bucket.encryption=aws:kms
            bucket.url=s3://acme;bucket.restore=true | the id of a restore point
            bucket.url=s3://acme;bucket.restore=42-5f0c9e1b7a3d2c48 --copy | --at TIME and --accept-incomplete
            bucket.restore=42-5f0c9e1b7a3d2c48 | no effect without bucket.url
            bucket.history.ms=5000 | no effect without bucket.url
            """)
    void aWrongValueIsRefusedWithWhatIsAllowed(String settings, String hint) {
        assertThatThrownBy(() -> bucket(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(hint);
    }

    @ParameterizedTest
    @CsvSource({"bucket.url=s3://key:hunter2@acme", "bucket.url=s3://acme;bucket.endpoint=https://key:hunter2@host"})
    void aCredentialInAnAddressIsRefusedAndNotShown(String settings) {
        assertThatThrownBy(() -> bucket(settings))
                .hasMessageContaining("AWS_SECRET_ACCESS_KEY")
                .hasMessageNotContaining("hunter2");
    }
}
