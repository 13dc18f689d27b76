package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataJson;
import io.minikafka.broker.metadata.StandaloneImage;
import io.minikafka.broker.storage.FolderFeature;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;

/** The metadata in a restore point, together with the format that a data directory needs for the saved logs. */
public final class SavedMetadata {
    private SavedMetadata() {}

    static String toJson(MetadataImage image, int dataFormat) {
        return Json.text(out -> {
            out.writeStartObject();
            out.writeNumberField("dataFormat", dataFormat);
            out.writeFieldName("image");
            MetadataJson.write(out, StandaloneImage.toSave(image));
            out.writeEndObject();
        });
    }

    /** Throws a {@link BrokerException} if a later release has written it. */
    public static MetadataImage read(String json) {
        JsonObject in =
                Json.readTrustedObject("metadata", new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)));
        int dataFormat = in.int32("dataFormat");
        if (dataFormat > FolderFeature.newestFormat()) {
            throw Failures.lasting("the backup is of a data directory of format " + dataFormat
                    + ", and this release knows up to " + FolderFeature.newestFormat() + "; use a later release");
        }
        return MetadataJson.readImage(in.object("image"));
    }
}
