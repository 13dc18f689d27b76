package io.minikafka.serializers;

import io.minikafka.admin.Admin;
import io.minikafka.admin.AdminConfig;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.JsonMappers;
import io.minikafka.common.formats.SchemaId;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.serialization.SchemaSettings;
import io.minikafka.common.serialization.SerializationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** The schema registry of a client's brokers, and the settings of one serializer or deserializer. Calls block. Threads: any. */
final class Registry implements AutoCloseable {
    private static final int MAX_CACHED = 1000;

    private final Settings settings;
    private final WireFormat field;
    private final Admin admin;
    private final BackgroundCalls background = new BackgroundCalls();

    Registry(Map<String, ?> configs, boolean isKey) {
        this.settings = ClientSettings.of(
                        only(SchemaSettings.KEYS, configs),
                        SchemaSettings.JSON_SCHEMA,
                        SchemaSettings.SCHEMA_REGISTRY_URL)
                .parse(SchemaSettings.KEYS, (name, problem) -> {});
        this.field = isKey ? WireFormat.KEY : WireFormat.VALUE;
        this.admin = new MiniKafkaAdmin(only(AdminConfig.KEYS, configs));
    }

    private static Map<String, Object> only(List<Key<?>> keys, Map<String, ?> configs) {
        Map<String, Object> named = ClientSettings.byName(configs);
        named.keySet().retainAll(Settings.namesOf(keys));
        return named;
    }

    /** Throws an exception that says what to do if the registry is null. */
    static Registry of(Object plugin, Registry registry) {
        if (registry == null) {
            throw new IllegalStateException(
                    plugin.getClass().getSimpleName()
                            + " does not know the brokers: name its class in the settings of the client, or call configure(settings, isKey)");
        }
        return registry;
    }

    <T> T setting(Key<T> key) {
        return settings.get(key);
    }

    WireFormat field() {
        return field;
    }

    /** "key" or "value". */
    String fieldName() {
        return field == WireFormat.KEY ? "key" : "value";
    }

    /** Makes calls of this object on another thread, for as long as the registry cannot be reached. */
    <T> CompletableFuture<T> inBackground(Supplier<T> calls) {
        return background.start(calls);
    }

    Optional<BrokerException> lastFailureInBackground() {
        return background.lastFailure();
    }

    /** The version of the subject that has this schema. It is added if the settings allow that. */
    SchemaVersion versionOf(String subject, Schema schema, SchemaOption... options) {
        return await(
                setting(SchemaSettings.AUTO_REGISTER_SCHEMAS)
                        ? admin.schemas().registerSchema(subject, schema, options)
                        : admin.schemas().findSchema(subject, schema, options));
    }

    /** Empty if the subject does not have the schema. */
    Optional<SchemaVersion> find(String subject, Schema schema) {
        try {
            return Optional.of(await(admin.schemas().findSchema(subject, schema)));
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.SUBJECT_NOT_FOUND || e.code() == ErrorCode.SCHEMA_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    SchemaVersion latest(String subject, SchemaType type) {
        return require(type, await(admin.schemas().getSchema(subject, SchemaVersion.LATEST, SchemaOption.SERIALIZED)));
    }

    SchemaVersion get(SchemaId id, SchemaType type) {
        return require(
                type,
                await(id.guid()
                        .map(guid -> admin.schemas().getSchemaByGuid(guid.toString(), SchemaOption.SERIALIZED))
                        .orElseGet(() -> admin.schemas().getSchemaById(id.id(), SchemaOption.SERIALIZED))));
    }

    /** All that a schema refers to, directly or not, each after those that it needs. */
    List<SchemaVersion> referenced(SchemaVersion version) {
        return version.schema.references.isEmpty()
                ? List.of()
                : await(admin.schemas().getReferencedSchemas(version.id, SchemaOption.SERIALIZED));
    }

    /** The same as texts, by the names under which they are referred to. */
    Map<String, String> referencedTexts(SchemaVersion version) {
        List<SchemaVersion> all = new ArrayList<>(referenced(version));
        all.add(version);
        Map<String, String> texts = new HashMap<>();
        for (SchemaVersion user : all) {
            for (SchemaReference reference : user.schema.references) {
                all.stream()
                        .filter(used -> used.subject.equals(reference.subject) && used.version == reference.version)
                        .forEach(used -> texts.put(reference.name, used.schema.text));
            }
        }
        return texts;
    }

    private static SchemaVersion require(SchemaType type, SchemaVersion version) {
        if (version.schema.type != type) {
            throw new SerializationException(
                    "schema " + version + " has the type " + version.schema.type + "; allowed: " + type);
        }
        return version;
    }

    private static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw BrokerException.of(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BrokerException(
                    ErrorCode.REQUEST_TIMED_OUT, "interrupted while waiting for the schema registry", e);
        }
    }

    /** What a serializer or deserializer throws. A failure that may pass stays as it is, because the record is not at fault. */
    static RuntimeException failure(String what, Throwable cause) {
        return cause instanceof BrokerException && ((BrokerException) cause).retriable()
                ? (BrokerException) cause
                : new SerializationException(what + ": " + JsonMappers.reason(cause), cause);
    }

    /** Returns the cached value, or makes one without holding a lock. A cache that has grown too large starts again. */
    static <K, V> V cached(Map<K, V> cache, K key, Supplier<V> make) {
        V value = cache.get(key);
        if (value == null) {
            value = make.get();
            if (cache.size() >= MAX_CACHED) {
                cache.clear();
            }
            cache.put(key, value);
        }
        return value;
    }

    @Override
    public void close() {
        background.close();
        admin.close(Duration.ZERO); // no record needs the answers any more
    }
}
