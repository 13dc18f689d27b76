package io.minikafka.broker.metadata;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.security.SecurityJson;
import io.minikafka.common.api.Endpoint;
import io.minikafka.common.api.Lists;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Images of the metadata as JSON: {@code topics.json} of a single broker, and the snapshots of a cluster. Readers ignore
 * fields that they do not know.
 */
public final class MetadataJson {
    static final int FORMAT = 1;

    private MetadataJson() {}

    public static MetadataImage readImage(Path file) throws IOException {
        return read(file, MetadataJson::readImage);
    }

    /** The topics that {@link #bytes(MetadataImage, List)} has stored beside the image. */
    static List<TopicImage> readDeletedTopics(JsonObject in) {
        return in.listOrEmpty("deletedTopics", TopicJson::read);
    }

    /** Reads {@code security.json} of a single broker. */
    static SecurityImage readSecurity(Path file) throws IOException {
        return read(file, SecurityJson::readImage);
    }

    static <T> T read(Path file, Function<JsonObject, T> reader) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            JsonObject json = Json.readTrustedObject(file.getFileName().toString(), in);
            int format = json.int32("format");
            if (format > FORMAT) {
                throw new IOException(file + " has format " + format + "; this version reads up to " + FORMAT);
            }
            return reader.apply(json);
        } catch (BrokerException e) {
            String what = e.code() == ErrorCode.UNSUPPORTED_VERSION
                    ? " is of a later release: "
                    : " is not what a broker wrote: ";
            throw new IOException(file + what + e.getMessage(), e);
        }
    }

    public static MetadataImage readImage(JsonObject in) {
        int format = MetadataFormat.requireKnown(
                in.int32("formatInUse", MetadataFormat.FIRST, Integer.MAX_VALUE, MetadataFormat.FIRST));
        return new MetadataImage(
                in.int64("version", 0, Long.MAX_VALUE, 0),
                in.list("topics", TopicJson::read).stream()
                        .collect(Collectors.toMap(TopicImage::name, Function.identity())),
                in.listOrEmpty("brokers", MetadataJson::readBroker).stream()
                        .collect(Collectors.toMap(BrokerImage::id, Function.identity())),
                in.int64("nextProducerId", 0, Long.MAX_VALUE),
                in.has("security") ? SecurityJson.readImage(in.object("security")) : SecurityImage.EMPTY,
                readBrokerConfigs(in),
                readGroupConfigs(in),
                in.listOrEmpty("mirrors", MirrorJson::read).stream()
                        .collect(Collectors.toMap(MirrorImage::name, Function.identity())),
                format,
                in.bool("mayHaveStreamsGroups", false));
    }

    private static GroupConfigs readGroupConfigs(JsonObject in) {
        return GroupConfigs.EMPTY.with(
                in.mapOrEmpty("groupConfigs", group -> group.string("group"), group -> group.texts("configs")));
    }

    private static BrokerConfigs readBrokerConfigs(JsonObject in) {
        return new BrokerConfigs(in.mapOrEmpty(
                "brokerConfigs",
                broker -> broker.int32("broker", BrokerConfigs.ALL, Integer.MAX_VALUE),
                broker -> broker.texts("configs")));
    }

    static BrokerImage readBroker(JsonObject in) {
        return new BrokerImage(
                in.int32("id", 0, Integer.MAX_VALUE),
                in.string("folderId"),
                in.int64("epoch", 0, Long.MAX_VALUE),
                in.string("host"),
                in.int32("port", 0, 65_535),
                in.string("rack", ""),
                in.int32("format", MetadataFormat.FIRST, Integer.MAX_VALUE, MetadataFormat.FIRST),
                readState(in),
                in.bool("leaving", false),
                Endpoint.readAll(in),
                NodeRole.read(in));
    }

    private static BrokerImage.State readState(JsonObject in) {
        String name = in.string("state");
        return Arrays.stream(BrokerImage.State.values())
                .filter(state -> name(state).equals(name))
                .findFirst()
                .orElseThrow(() -> in.wrong("state", "fenced, active or stopping"));
    }

    private static String name(BrokerImage.State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    /** The content of a file, which people can read, too. */
    public static byte[] bytes(MetadataImage image) throws IOException {
        return bytes(image, List.of());
    }

    /** @param deleted the deleted topics whose folders may still exist */
    static byte[] bytes(MetadataImage image, List<TopicImage> deleted) throws IOException {
        return bytes(out -> write(out, image, deleted));
    }

    static byte[] bytes(SecurityImage security) throws IOException {
        return bytes(Json.objectOf(out -> {
            out.writeNumberField("format", FORMAT);
            SecurityJson.writeFields(out, security);
        }));
    }

    static byte[] bytes(Json.Writer value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Json.write(bytes, out -> {
            out.useDefaultPrettyPrinter();
            value.writeTo(out);
        });
        return bytes.toByteArray();
    }

    /** Leaves out what only a cluster has if there is none. */
    public static void write(JsonGenerator out, MetadataImage image) throws IOException {
        write(out, image, List.of());
    }

    private static void write(JsonGenerator out, MetadataImage image, List<TopicImage> deleted) throws IOException {
        out.writeStartObject();
        out.writeNumberField("format", FORMAT);
        if (image.version() > 0) {
            out.writeNumberField("version", image.version());
        }
        if (image.format() != MetadataFormat.FIRST) {
            out.writeNumberField("formatInUse", image.format());
        }
        if (image.mayHaveStreamsGroups()) {
            out.writeBooleanField("mayHaveStreamsGroups", true);
        }
        out.writeNumberField("nextProducerId", image.nextProducerId());
        if (!image.brokers().isEmpty()) {
            Json.writeObjects(out, "brokers", image.brokers().values(), MetadataJson::writeFields);
        }
        if (!image.brokerConfigs().isEmpty()) {
            write(out, image.brokerConfigs());
        }
        if (!image.groupConfigs().isEmpty()) {
            write(out, image.groupConfigs());
        }
        if (!image.mirrors().isEmpty()) {
            Json.writeObjects(out, "mirrors", image.mirrors().values(), MirrorJson::writeFields);
        }
        Json.writeObjects(out, "topics", image.topics().values(), TopicJson::writeFields);
        if (!deleted.isEmpty()) {
            Json.writeObjects(out, "deletedTopics", deleted, TopicJson::writeFields);
        }
        if (!image.security().isEmpty()) {
            Json.writeObject(out, "security", image.security(), SecurityJson::writeFields);
        }
        out.writeEndObject();
    }

    private static void write(JsonGenerator out, BrokerConfigs configs) throws IOException {
        Json.writeObjects(out, "brokerConfigs", configs.byBroker().keySet(), (fields, broker) -> {
            fields.writeNumberField("broker", broker);
            Lists.writeTexts(fields, "configs", configs.of(broker));
        });
    }

    private static void write(JsonGenerator out, GroupConfigs configs) throws IOException {
        Json.writeObjects(out, "groupConfigs", configs.byGroup().keySet(), (fields, group) -> {
            fields.writeStringField("group", group);
            Lists.writeTexts(fields, "configs", configs.stored(group));
        });
    }

    static void writeFields(JsonGenerator out, BrokerImage broker) throws IOException {
        out.writeNumberField("id", broker.id());
        out.writeStringField("folderId", broker.folderId());
        out.writeNumberField("epoch", broker.epoch());
        out.writeStringField("host", broker.host());
        out.writeNumberField("port", broker.port());
        out.writeStringField("state", name(broker.state()));
        if (!broker.rack().isEmpty()) {
            out.writeStringField("rack", broker.rack());
        }
        if (broker.format() != MetadataFormat.FIRST) {
            out.writeNumberField("format", broker.format());
        }
        if (broker.leaving()) {
            out.writeBooleanField("leaving", true);
        }
        Endpoint.writeAll(out, broker.endpoints());
        broker.role().writeField(out);
    }
}
