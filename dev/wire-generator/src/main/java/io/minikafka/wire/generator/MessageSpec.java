package io.minikafka.wire.generator;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One of Apache Kafka's message specifications: a JSON file with comments. */
final class MessageSpec {
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    final String name;
    /** The number of the API, or -1 for what is no request and no response. */
    final int apiKey;

    final VersionRange versions;
    final VersionRange flexibleVersions;

    final Side side;
    final boolean isRead;
    final boolean isWritten;
    final StructSpec root;
    /** Structs that several fields use. */
    final List<StructSpec> commonStructs;

    private MessageSpec(JsonNode json, Side side) {
        this.name = json.get("name").asText();
        this.apiKey = json.path("apiKey").asInt(-1);
        this.versions = VersionRange.of(json.get("validVersions").asText());
        this.flexibleVersions = VersionRange.of(json.path("flexibleVersions").asText("none"));
        boolean isData = json.get("type").asText().equals("data");
        boolean isRequest = name.startsWith("Request") || name.endsWith("Request");
        this.side = side;
        this.isRead = isData || isRequest == (side == Side.BROKER);
        this.isWritten = isData || !isRead;
        this.root = new StructSpec(name, name, versions, this, false, FieldSpec.listOf(json.path("fields")));
        this.commonStructs = new ArrayList<>();
        for (JsonNode struct : json.path("commonStructs")) {
            String structName = struct.get("name").asText();
            List<FieldSpec> fields = FieldSpec.listOf(struct.get("fields"));
            VersionRange used =
                    versions.and(VersionRange.of(struct.get("versions").asText()));
            commonStructs.add(new StructSpec(structName, name + "." + structName, used, this, true, fields));
        }
    }

    static MessageSpec read(Path file, Side side) throws IOException {
        return new MessageSpec(JSON.readTree(Files.readString(file)), side);
    }

    boolean isServedRequest() {
        return apiKey >= 0 && side == Side.BROKER && isRead;
    }

    boolean isServedResponse() {
        return apiKey >= 0 && side == Side.BROKER && isWritten;
    }

    /** Of a request: the name of its API. */
    String apiName() {
        return name.substring(0, name.length() - "Request".length());
    }

    /** Of a request: Java code that creates its {@code ApiSpec}. */
    String apiSpec() {
        return "new ApiSpec(%d, \"%s\", %d, %d, %d)"
                .formatted(
                        apiKey,
                        apiName(),
                        versions.lowest(),
                        versions.highest(),
                        flexibleVersions.isEmpty() ? Short.MAX_VALUE : flexibleVersions.lowest());
    }

    /** The struct that is the type of {@code field}, which is a field of {@code parent}. */
    StructSpec structOf(FieldSpec field, StructSpec parent) {
        return commonStructs.stream()
                .filter(struct -> struct.name().equals(field.type))
                .findFirst()
                .orElseGet(() -> parent.nested(field));
    }
}
