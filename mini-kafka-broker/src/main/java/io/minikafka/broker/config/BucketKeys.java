package io.minikafka.broker.config;

import io.minikafka.broker.topic.config.DeletionKeys;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The settings of the bucket. */
final class BucketKeys {
    private static final Key<String> URL = new Key<>(
            "bucket.url",
            "",
            Parser.text(),
            "Where the continuous backup is stored, as s3://BUCKET/PREFIX or file:///DIRECTORY. All brokers of a cluster"
                    + " need the same value");
    private static final Key<String> ENDPOINT = new Key<>(
            "bucket.endpoint",
            "",
            Parser.text(),
            "Address of an S3 store other than Amazon's, such as https://s3.example.com:9000. Requests to it use path style");
    private static final Key<String> REGION = new Key<>(
            "bucket.region",
            "",
            Parser.text(),
            "Region of the S3 bucket. If unset, the AWS SDK's configuration applies, or else us-east-1");
    private static final Key<String> ENCRYPTION = new Key<>(
            "bucket.encryption",
            "",
            Parser.text(),
            "Server-side encryption that each upload to S3 requests: AES256, aws:kms or aws:kms:dsse. If unset, the"
                    + " bucket's default applies");
    private static final Key<String> KMS_KEY_ID = new Key<>(
            "bucket.kms.key.id",
            "",
            Parser.text(),
            "Id or ARN of the key for bucket.encryption=aws:kms or aws:kms:dsse. If unset, S3 chooses the key");
    private static final Key<Long> INTERVAL_MS = new Key<>(
            "bucket.interval.ms",
            "10000",
            Parser.int64(100, Duration.ofDays(1).toMillis()),
            "Time between two restore points, in ms");
    private static final Key<Long> CACHE_BYTES = new Key<>(
            "bucket.cache.bytes",
            "1073741824",
            Parser.int64(64L << 20, Long.MAX_VALUE),
            "Disk space for the old records of tiered topics that are being read, in bytes. The cache takes less while the disk is nearly full");
    private static final Key<Long> VERIFY_INTERVAL_MS = new Key<>(
            "bucket.verify.interval.ms",
            "604800000",
            Parser.int64(1000, Duration.ofDays(36_500).toMillis()),
            "Time between the end of one verification of the backup and the next, in ms. Each downloads all objects of the newest restore point");
    private static final Key<Long> VERIFY_RATE = new Key<>(
            "bucket.verify.bytes.per.second",
            "1048576",
            Parser.int64(0, Long.MAX_VALUE),
            "Download rate of that verification. An object counts as at least 64 KiB. 0 turns the verification off");
    private static final Key<String> RESTORE = new Key<>(
            "bucket.restore",
            "",
            Parser.text(),
            "The id of the newest restore point, which a new broker then restores, once. A refused start names the id."
                    + " --at TIME and --accept-incomplete may follow it");

    static final List<Key<?>> KEYS = List.of(
            URL,
            ENDPOINT,
            REGION,
            ENCRYPTION,
            KMS_KEY_ID,
            INTERVAL_MS,
            DeletionKeys.HISTORY_MS,
            CACHE_BYTES,
            VERIFY_INTERVAL_MS,
            VERIFY_RATE,
            RESTORE);

    private BucketKeys() {}

    /** @param given the names of the settings that the user has given */
    static Optional<BucketConfig> of(Settings s, Set<String> given, Optional<Path> dataDir) {
        String url = s.get(URL).strip();
        if (url.isEmpty()) {
            for (Key<?> key : KEYS) {
                if (!key.equals(URL) && given.contains(key.name()) && !given.contains(URL.name())) {
                    throw new ConfigException(key.name() + " is set, but has no effect without " + URL.name());
                }
            }
            return Optional.empty();
        }
        boolean isS3 = url.matches("s3://[a-z0-9][a-z0-9.-]{1,61}[a-z0-9](/(?!\\.\\.?(/|$))[\\w.=+!-]{1,255}){0,20}/?");
        Optional<Path> directory = isS3 ? Optional.empty() : Optional.of(directory(url, dataDir));
        Optional<URI> endpoint = ofS3(s, ENDPOINT, isS3).map(BucketKeys::endpoint);
        Optional<String> region = ofS3(s, REGION, isS3);
        if (!region.orElse("x").matches("[A-Za-z0-9][\\w-]{0,63}")) {
            throw refused(REGION, region.orElseThrow(), "the name of a region, such as eu-central-1");
        }
        return Optional.of(new BucketConfig(
                url.replaceFirst("/$", ""),
                directory,
                endpoint,
                region,
                encryption(s, isS3),
                Duration.ofMillis(s.get(INTERVAL_MS)),
                Duration.ofMillis(s.get(DeletionKeys.HISTORY_MS)),
                s.get(CACHE_BYTES),
                Duration.ofMillis(s.get(VERIFY_INTERVAL_MS)),
                s.get(VERIFY_RATE),
                restore(s.get(RESTORE).strip())));
    }

    private static Optional<BucketConfig.Restore> restore(String value) {
        if (value.isEmpty()) {
            return Optional.empty();
        }
        if (!value.matches("\\d{1,18}-[0-9a-f]{16}( +--at[ =]\\S+| +--accept-incomplete){0,2}")) {
            throw refused(
                    RESTORE,
                    value,
                    "the id of a restore point, such as 42-5f0c9e1b7a3d2c48, which --at TIME and --accept-incomplete may"
                            + " follow. A new broker that is started without this setting names the id");
        }
        List<String> words = List.of(value.split(" +"));
        return Optional.of(new BucketConfig.Restore(words.get(0), words.subList(1, words.size())));
    }

    private static Optional<BucketConfig.Encryption> encryption(Settings s, boolean isS3) {
        Optional<String> algorithm = ofS3(s, ENCRYPTION, isS3);
        Optional<String> key = ofS3(s, KMS_KEY_ID, isS3);
        if (algorithm.isPresent() && !algorithm.get().matches("AES256|aws:kms(:dsse)?")) {
            throw refused(ENCRYPTION, algorithm.get(), "AES256, aws:kms or aws:kms:dsse");
        }
        if (key.isPresent()
                && !(algorithm.orElse("").startsWith("aws:kms") && key.get().matches("[\\w:/.-]{1,2048}"))) {
            throw refused(
                    KMS_KEY_ID, key.get(), "the id or ARN of a key, with bucket.encryption=aws:kms or aws:kms:dsse");
        }
        return algorithm.map(name -> new BucketConfig.Encryption(name, key));
    }

    private static Optional<String> ofS3(Settings s, Key<String> key, boolean isS3) {
        Optional<String> value = Optional.of(s.get(key).strip()).filter(text -> !text.isEmpty());
        if (value.isPresent() && !isS3) {
            throw new ConfigException(key.name() + " is set, but applies only if " + URL.name() + " begins with s3://");
        }
        return value;
    }

    private static Path directory(String url, Optional<Path> dataDir) {
        Path directory;
        try {
            directory = url.startsWith("file:///")
                    ? Path.of(new URI(url.replace(" ", "%20"))).normalize()
                    : null;
        } catch (URISyntaxException | IllegalArgumentException e) {
            directory = null;
        }
        if (directory == null || directory.getParent() == null) {
            throw refused(
                    URL,
                    url,
                    "s3://BUCKET, s3://BUCKET/PREFIX or file:///DIRECTORY, with three slashes and an absolute path");
        }
        Optional<Path> data = dataDir.map(path -> path.toAbsolutePath().normalize());
        // On Windows, the URL may lack the drive.
        if (data.isPresent() && data.get().getRoot().resolve(directory).startsWith(data.get())) {
            throw refused(URL, url, "a directory outside the data directory, preferably on another disk");
        }
        return directory;
    }

    private static URI endpoint(String address) {
        if (!address.matches("(?i)https?://([a-z0-9][a-z0-9.-]*|\\[[0-9a-f:]+])(:\\d{1,5})?(/[\\w.~-]+)*/?")) {
            throw refused(ENDPOINT, address, "http://HOST:PORT or https://HOST:PORT");
        }
        try {
            return new URI(address).parseServerAuthority();
        } catch (URISyntaxException e) {
            throw refused(ENDPOINT, address, "http://HOST:PORT or https://HOST:PORT");
        }
    }

    /** Does not show a value that may contain a credential. */
    private static ConfigException refused(Key<String> key, String value, String allowed) {
        return value.contains("@") || value.contains("?")
                ? new ConfigException(key.name() + " has a user or a query; allowed: " + allowed
                        + ". Credentials come from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, a profile or a role")
                : new ConfigException(key.name() + " is \"" + value + "\"; allowed: " + allowed);
    }
}
