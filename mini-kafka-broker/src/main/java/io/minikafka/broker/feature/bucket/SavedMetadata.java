package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataJson;
import io.minikafka.broker.metadata.StandaloneImage;
import io.minikafka.broker.storage.FolderFeature;
import io.minikafka.common.api.Lists;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** The metadata in a restore point, with the settings that govern deletion and the format that a data directory needs for the logs. */
public final class SavedMetadata {
    private SavedMetadata() {}

    static String toJson(MetadataImage image, int dataFormat, Map<String, String> settings) {
        return Json.text(Json.objectOf(out -> {
            out.writeNumberField("dataFormat", dataFormat);
            Lists.writeTexts(out, "settings", settings);
            out.writeFieldName("image");
            MetadataJson.write(out, StandaloneImage.toSave(image));
        }));
    }

    /** Throws a {@link BrokerException} if a later release has written it. */
    public static MetadataImage read(String json) {
        JsonObject in = parse(json);
        int dataFormat = in.int32("dataFormat");
        if (dataFormat > FolderFeature.NEWEST_FORMAT) {
            throw Failures.lasting("the backup is of a data directory of format " + dataFormat
                    + ", and this release knows up to " + FolderFeature.NEWEST_FORMAT + "; use a later release");
        }
        return MetadataJson.readImage(in.object("image"));
    }

    /** Returns the saved settings by the names that they have on a broker. Restore points of release 9a2d52a28 have none. */
    public static Map<String, String> settings(String json) {
        return new TreeMap<>(Lists.readTexts(parse(json), "settings"));
    }

    private static JsonObject parse(String json) {
        return Json.readTrustedObject("metadata", new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)));
    }
}
