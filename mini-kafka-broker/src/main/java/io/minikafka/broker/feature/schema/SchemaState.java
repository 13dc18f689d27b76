package io.minikafka.broker.feature.schema;

import io.minikafka.common.schema.SchemaMode;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * All that the registry holds, with its indexes. Only {@link SchemaRecords#apply} and the load change it. The simulation extends it
 * to plant faults.
 *
 * <p>Threads: see {@link Schemas}. Reading changes nothing.
 */
class SchemaState {
    /** What a version, and the settings of a subject, count for {@code schema.registry.max.bytes}. */
    static final int ENTRY_BYTES = 256;

    /**
     * The most deleted ids that are remembered. They take about 7 MB, and do not count for {@code schema.registry.max.bytes},
     * since no delete frees them.
     */
    static final int MAX_DELETED_IDS = 100_000;

    private final Map<Integer, StoredSchema> schemas = new HashMap<>();
    private final Map<Integer, SchemaHint> hints = new HashMap<>(); // by id
    private final Map<Integer, Long> deletedIds = new HashMap<>(); // with the hash of the schema that each has had
    private final NavigableMap<String, NavigableMap<Integer, Version>> subjects = new TreeMap<>();
    private final NavigableMap<String, SubjectSettings> settings = new TreeMap<>(); // the global ones under ""
    private final Index<Integer, Version> versionsById = new Index<>(Version.ORDER);
    private final Index<String, Integer> idsByGuid = new Index<>(Comparator.<Integer>naturalOrder());
    private final Index<String, Integer> idsByForm = new Index<>(Comparator.<Integer>naturalOrder());
    private final Index<Referenced, Integer> idsByReference = new Index<>(Comparator.<Integer>naturalOrder());
    private SchemaIds ids = SchemaIds.NONE;
    private int versionCount;
    private long schemaBytes;

    private record Referenced(String subject, int number) {}

    private static final class Index<K, V> {
        private final Map<K, SortedSet<V>> values = new HashMap<>();
        private final Comparator<V> order;

        Index(Comparator<V> order) {
            this.order = order;
        }

        void set(K key, V value, boolean isThere) {
            SortedSet<V> ofKey = values.computeIfAbsent(key, first -> new TreeSet<>(order));
            if (isThere) {
                ofKey.add(value);
            } else {
                ofKey.remove(value);
            }
            if (ofKey.isEmpty()) {
                values.remove(key);
            }
        }

        Stream<V> of(K key) {
            return values.getOrDefault(key, Collections.emptySortedSet()).stream();
        }
    }

    /** A draft, on which changes are tried before they are written. */
    SchemaState copy() {
        SchemaState copy = new SchemaState();
        copy.hints.putAll(hints); // they take long to make
        schemas.forEach((id, stored) -> copy.put(id, Optional.of(stored)));
        versions().forEach(version -> copy.put(version.subject(), version.number(), Optional.of(version)));
        copy.settings.putAll(settings);
        copy.deletedIds.putAll(deletedIds);
        copy.ids = ids;
        return copy;
    }

    void put(int id, Optional<StoredSchema> schema) {
        Optional.ofNullable(schemas.remove(id)).ifPresent(old -> index(old, false));
        schema.ifPresent(stored -> {
            schemas.put(id, stored);
            index(stored, true);
        });
        ids = ids.atLeast(id);
    }

    private void index(StoredSchema stored, boolean isThere) {
        hints.compute(stored.id(), (id, old) -> !isThere ? null : old != null ? old : SchemaHint.of(stored.schema()));
        idsByGuid.set(stored.guid(), stored.id(), isThere);
        idsByForm.set(stored.normalized(), stored.id(), isThere);
        stored.schema()
                .references
                .forEach(to -> idsByReference.set(new Referenced(to.subject, to.version), stored.id(), isThere));
        schemaBytes += (isThere ? 1 : -1) * StoredSchema.bytesOf(stored.schema());
    }

    void put(String subject, int number, Optional<Version> version) {
        NavigableMap<Integer, Version> versions = subjects.computeIfAbsent(subject, first -> new TreeMap<>());
        Version old = versions.remove(number);
        if (old != null) {
            versionsById.set(old.id(), old, false);
            versionCount--;
        }
        version.ifPresent(added -> {
            versions.put(number, added);
            versionsById.set(added.id(), added, true);
            versionCount++;
            ids = ids.atLeast(added.id());
        });
        if (versions.isEmpty()) {
            subjects.remove(subject);
        }
    }

    void put(String subject, SubjectSettings own) {
        if (own.equals(SubjectSettings.NONE)) {
            settings.remove(subject);
        } else {
            settings.put(subject, own);
        }
    }

    void put(SchemaIds newIds) {
        ids = newIds.atLeast(ids.last());
    }

    void putDeleted(int id, long hash) {
        deletedIds.put(id, hash);
    }

    int roomForDeletedIds() {
        return Math.max(0, MAX_DELETED_IDS - deletedIds.size());
    }

    /** Whether records may have this free id, and mean another schema than the one with this {@linkplain StoredSchema#hash hash}. */
    boolean mayHaveMeantAnother(int id, long hash) {
        return deletedIds.containsKey(id) ? deletedIds.get(id) != hash : roomForDeletedIds() == 0 && id <= ids.last();
    }

    Optional<StoredSchema> schema(int id) {
        return Optional.ofNullable(schemas.get(id));
    }

    SchemaHint hint(int id) {
        return hints.get(id);
    }

    /** The version as clients see it. */
    SchemaVersion describe(Version version) {
        return schemas.get(version.id()).describe(version);
    }

    Optional<Version> version(String subject, int number) {
        return Optional.ofNullable(subjects.get(subject)).map(versions -> versions.get(number));
    }

    /** Returns all versions, sorted by subject and number. The other methods use this order too, unless they name another. */
    Stream<Version> versions() {
        return subjects.values().stream().flatMap(versions -> versions.values().stream());
    }

    List<Version> versions(String subject) {
        return List.copyOf(
                subjects.getOrDefault(subject, Collections.emptyNavigableMap()).values());
    }

    /** Whether versions or settings are stored under exactly this name. */
    boolean has(String subject) {
        return subjects.containsKey(subject) || settings.containsKey(subject);
    }

    boolean isLive(Version version) {
        return !version.deleted();
    }

    Stream<Version> withId(int id) {
        return versionsById.of(id);
    }

    /**
     * Returns the versions with this guid, sorted by id. A guid has several ids if an import says so, or if one text is a schema
     * of two types.
     */
    Stream<Version> withGuid(String guid) {
        return idsByGuid.of(guid).flatMap(this::withId);
    }

    /** The schemas that may be the same, by id. */
    Stream<StoredSchema> similarTo(StoredSchema schema) {
        return idsByForm.of(schema.normalized()).map(schemas::get);
    }

    /** The versions that refer to this version directly. */
    Stream<Version> referrers(Version version) {
        return idsByReference
                .of(new Referenced(version.subject(), version.number()))
                .flatMap(this::withId)
                .sorted(Version.ORDER);
    }

    /** What is set for the subject itself. */
    SubjectSettings settings(String subject) {
        return settings.getOrDefault(subject, SubjectSettings.NONE);
    }

    /** The settings of each subject that has its own, without the global settings. */
    Map<String, SubjectSettings> settings() {
        return Collections.unmodifiableMap(settings.tailMap("", false));
    }

    /** What applies to the subject: the level and the mode are always set. */
    SubjectSettings effective(String subject) {
        return settings(subject).or(settings("")).or(SubjectSettings.DEFAULTS);
    }

    SchemaMode mode(String subject) {
        return effective(subject).mode.orElseThrow();
    }

    SchemaIds ids() {
        return ids;
    }

    SchemaStats stats() {
        return new SchemaStats(
                subjects.size(), schemas.size(), schemaBytes + (long) ENTRY_BYTES * (versionCount + settings.size()));
    }
}
