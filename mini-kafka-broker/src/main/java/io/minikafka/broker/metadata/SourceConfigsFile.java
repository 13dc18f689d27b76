package io.minikafka.broker.metadata;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.api.Lists;
import io.minikafka.common.rpc.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The file in which a single broker keeps the source configs of its mirrors, because {@code topics.json} has no secrets. */
final class SourceConfigsFile {
    private SourceConfigsFile() {}

    /** Returns the image with the configs in the file. */
    static MetadataImage read(Path file, MetadataImage image) throws IOException {
        return image.withSourceConfigs(MetadataJson.read(file, in -> {
            Map<String, Map<String, String>> configs = new TreeMap<>();
            for (String mirror : in.object("mirrors").names()) {
                configs.put(mirror, in.object("mirrors").texts(mirror));
            }
            return configs;
        }));
    }

    /** The configs that are not empty, by mirror; of a mirror that has one in several images, the last. */
    static Map<String, Map<String, String>> of(MetadataImage... images) {
        Map<String, Map<String, String>> configs = new TreeMap<>();
        for (MetadataImage image : images) {
            image.mirrors().values().stream()
                    .filter(mirror -> !mirror.sourceConfig().isEmpty())
                    .forEach(mirror -> configs.put(mirror.name(), mirror.sourceConfig()));
        }
        return configs;
    }

    /** Deletes the file if there are no configs. */
    static void write(FileSystem files, Path file, Map<String, Map<String, String>> configs) throws IOException {
        if (configs.isEmpty()) {
            files.delete(file);
            files.syncFolder(file.getParent());
            return;
        }
        files.replace(file, MetadataJson.bytes(Json.objectOf(out -> {
            out.writeNumberField("format", MetadataJson.FORMAT);
            out.writeObjectFieldStart("mirrors");
            for (Map.Entry<String, Map<String, String>> mirror : configs.entrySet()) {
                Lists.writeTexts(out, mirror.getKey(), mirror.getValue());
            }
            out.writeEndObject();
        })));
    }
}
