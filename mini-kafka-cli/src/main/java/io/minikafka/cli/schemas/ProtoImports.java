package io.minikafka.cli.schemas;

import io.minikafka.admin.SchemaAdmin;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.Formats;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the references of a {@code .proto} file. An import is what {@code --reference} says, else a file in the directories, else the latest
 * version of the subject with its name. A file becomes a version of the subject with its name, as with serializers. All files are checked
 * before the first one is registered.
 */
final class ProtoImports {
    private final Session session;
    private final SchemaAdmin registry;
    private final ProtoPath path;
    private final LocalCheck local;
    private final Map<String, Import> given = new HashMap<>();
    /** By name; each comes after those that it needs. */
    private final Map<String, Import> found = new LinkedHashMap<>();

    private final List<String> entered = new ArrayList<>();
    private final List<String> reasons = new ArrayList<>();

    /** A schema that another one imports, or the one that the user adds. */
    static final class Import {
        private final String name;
        private final ProtoFile file; // null unless it is from a directory
        private final List<Import> needs;
        private SchemaReference reference; // null while the registry lacks it
        private boolean isNew;
        private ParsedSchema parsed; // null until a check in this process needs it

        private Import(String name, ProtoFile file, List<Import> needs) {
            this.name = name;
            this.file = file;
            this.needs = needs;
        }

        private static Import stored(SchemaReference reference) {
            Import stored = new Import(reference.name, null, List.of());
            stored.reference = reference;
            return stored;
        }

        /** Whether the registry lacked it when it was found. */
        boolean isNew() {
            return isNew;
        }

        /** Whether the registry has all that it needs. */
        private boolean isComplete() {
            return needs.stream().allMatch(need -> need.reference != null);
        }

        /** Only if it {@link #isComplete}. */
        Schema schema() {
            return new Schema(
                    SchemaType.PROTOBUF,
                    file.text(),
                    needs.stream().map(need -> need.reference).toList());
        }

        String describe() {
            return "the import " + name
                    + (reference == null
                            ? " would be added from " + file.source()
                            : " is version " + reference.version + " of " + reference.subject
                                    + (isNew ? ", added from " + file.source() : ""));
        }

        JsonObject json() {
            JsonObject json =
                    JsonObject.EMPTY.with("name", name).with("subject", name).with("new", isNew);
            json = file == null ? json : json.with("file", file.source());
            return reference == null ? json : json.with("version", (long) reference.version);
        }
    }

    ProtoImports(Session session, ProtoPath path) {
        this.session = session;
        this.registry = session.admin().schemas();
        this.path = path;
        this.local = new LocalCheck(session);
    }

    /** Returns the file with all that it needs. Changes nothing. */
    Import resolve(String subject, ProtoFile file, List<SchemaReference> references) throws IOException {
        List<Import> needs =
                new ArrayList<>(references.stream().map(Import::stored).toList());
        needs.forEach(need -> given.put(need.name, need));
        Import asGiven = new Import(subject, file, List.copyOf(needs));
        if (file.imports().stream().allMatch(one -> given.containsKey(one.name())) || isStoredAsItIs(asGiven)) {
            return asGiven;
        }
        needsOf(file).stream().filter(need -> !needs.contains(need)).forEach(needs::add);
        return new Import(subject, file, needs);
    }

    /** Those that {@code --reference} has not named. */
    List<Import> found() {
        return List.copyOf(found.values());
    }

    /** Whether {@link #register} has nothing to add. */
    boolean isAllStored() {
        return found.values().stream().noneMatch(Import::isNew);
    }

    /** Why the imports, or the file that {@link #resolve} has returned, cannot be added; empty if they can. */
    List<String> check(Import main) {
        List<String> all = new ArrayList<>(reasons);
        all.addAll(whyNotCompatible(main));
        return all;
    }

    /** @param done is told of each import when the registry has it */
    void register(Consumer<Import> done) {
        for (Import one : found.values()) {
            if (one.reference == null) {
                SchemaVersion added = session.get(registry.registerSchema(one.name, one.schema()));
                one.reference = new SchemaReference(one.name, one.name, added.version);
            }
            done.accept(one);
        }
    }

    /** Another registry may have taken a file without references for its imports, and such a schema stays valid. */
    private boolean isStoredAsItIs(Import main) {
        return registry.findSchema(main.name, main.schema())
                .handle((version, failure) -> failure == null && version.schema.references.size() == main.needs.size())
                .join();
    }

    private List<Import> needsOf(ProtoFile file) throws IOException {
        List<Import> needs = new ArrayList<>();
        for (ProtoFile.Import one : file.imports()) {
            Optional<Import> need = find(one);
            if (need.isEmpty() && !one.isOptional()) {
                throw CliException.failed(
                        file.source() + " imports " + one.name() + ", and the registry has no subject of that name",
                        path.advice(one.name()));
            }
            need.ifPresent(needs::add);
        }
        return needs;
    }

    private Optional<Import> find(ProtoFile.Import one) throws IOException {
        String name = one.name();
        Import known = given.getOrDefault(name, found.get(name));
        if (known != null) {
            return Optional.of(known);
        }
        if (entered.contains(name)) {
            throw CliException.usage(
                    "the imports form a cycle: "
                            + String.join(" -> ", entered.subList(entered.indexOf(name), entered.size())) + " -> "
                            + name,
                    "move the types that these files share to a file of their own");
        }
        if (entered.size() >= Formats.MAX_REFERENCE_DEPTH || found.size() >= Formats.MAX_ALL_REFERENCES) {
            throw CliException.usage(
                    "there are too many imports with " + name,
                    "allowed: " + Formats.MAX_ALL_REFERENCES + " files, " + Formats.MAX_REFERENCE_DEPTH + " deep");
        }
        Optional<ProtoFile> file = path.find(name);
        Optional<Import> result = Optional.empty();
        if (file.isPresent()) {
            result = Optional.of(ofFile(name, file.get()));
        } else if (!one.isOptional()) {
            result = Versions.ifFound(session, registry.getSchema(name, SchemaVersion.LATEST))
                    .map(latest -> Import.stored(new SchemaReference(name, name, latest.version)));
        }
        result.ifPresent(need -> found.put(name, need));
        return result;
    }

    private Import ofFile(String name, ProtoFile file) throws IOException {
        entered.add(name);
        Import one = new Import(name, file, needsOf(file));
        entered.remove(name);
        try {
            Optional<SchemaVersion> same = one.isComplete()
                    ? Versions.ifFound(session, registry.findSchema(name, one.schema()))
                    : Optional.empty();
            if (same.isPresent()) {
                one.reference = new SchemaReference(name, name, same.get().version);
            } else {
                one.isNew = true;
                whyNotCompatible(one).forEach(reason -> reasons.add("the import " + name + ": " + reason));
            }
        } catch (CliException e) {
            throw new CliException(e.exitCode(), "the import " + name + ": " + e.getMessage(), e.next());
        }
        return one;
    }

    private List<String> whyNotCompatible(Import one) {
        return one.isComplete()
                ? session.get(registry.checkSchema(one.name, one.schema()))
                : local.whyNotCompatible(one.name, parsed(one));
    }

    private ParsedSchema parsed(Import one) {
        try {
            if (one.parsed == null && one.reference != null) {
                one.parsed = local.parseStored(one.reference.subject, one.reference.version);
            } else if (one.parsed == null) {
                Map<String, ParsedSchema> references = new LinkedHashMap<>();
                one.needs.forEach(need -> references.put(need.name, parsed(need)));
                one.parsed = local.parseNew(one.file.text(), references);
            }
            return one.parsed;
        } catch (FormatException e) {
            throw CliException.failed(
                    (one.file == null ? one.name : one.file.source()) + " is no valid PROTOBUF schema: "
                            + e.getMessage(),
                    "");
        }
    }
}
