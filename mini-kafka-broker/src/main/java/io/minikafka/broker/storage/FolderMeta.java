package io.minikafka.broker.storage;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The content of {@code meta.json}: to which broker and cluster a data folder belongs.
 *
 * @param formatVersion at least that of each {@link FolderFeature} which the folder has had
 * @param folderId that was created with the folder. A single broker has it as its cluster id, too
 * @param clusterName empty without one
 * @param journalIds empty without a journal. Each is the first of a series of files. The previous release names none
 */
record FolderMeta(
        int formatVersion,
        int brokerId,
        String folderId,
        boolean isInCluster,
        String clusterId,
        String clusterName,
        Optional<List<Long>> journalIds) {
    static final String FILE = "meta.json";

    private static final String CHECKSUM = "idChecksum";
    private static final String JOURNAL_IDS = "journalIds";

    /** Release 2026-12-25 marked the folder of a cluster only with this format. */
    private static final int CLUSTER_FORMAT = 2;

    /** For a new folder, with a cluster id of its own. */
    static FolderMeta create(int brokerId) {
        String id = newId();
        return new FolderMeta(PreviousRelease.FOLDER_FORMAT, brokerId, id, false, id, "", Optional.empty());
    }

    FolderMeta in(String newClusterId, String newClusterName) {
        return new FolderMeta(formatVersion, brokerId, folderId, true, newClusterId, newClusterName, journalIds)
                .withFormat(PreviousRelease.FOLDER_FORMAT);
    }

    /** For a single broker. It gets a new cluster id, since the other brokers may still have the old one. */
    FolderMeta alone() {
        return create(brokerId).withFormat(formatVersion).withJournal(journalIds);
    }

    /** Never lowers the format. */
    FolderMeta withFormat(int least) {
        return new FolderMeta(
                Math.max(formatVersion, least), brokerId, folderId, isInCluster, clusterId, clusterName, journalIds);
    }

    FolderMeta withJournal(Optional<List<Long>> ids) {
        return new FolderMeta(formatVersion, brokerId, folderId, isInCluster, clusterId, clusterName, ids);
    }

    boolean hasJournal() {
        return journalIds.isPresent();
    }

    /** @throws BrokerException KAFKA_STORAGE_ERROR if the folder belongs to another broker id or a newer version */
    static FolderMeta load(Path folder, int brokerId, byte[] json) throws IOException {
        FolderMeta meta = parse(folder.resolve(FILE), json);
        if (meta.formatVersion > FolderFeature.NEWEST_FORMAT) {
            throw refused("data folder " + folder + " has format version " + meta.formatVersion
                    + ", this version of Mini Kafka knows up to " + FolderFeature.NEWEST_FORMAT);
        }
        if (meta.brokerId != brokerId) {
            throw refused(
                    "data folder " + folder + " belongs to broker " + meta.brokerId + ", this is broker " + brokerId);
        }
        return meta;
    }

    private static FolderMeta parse(Path file, byte[] json) throws IOException {
        int version = -1;
        List<Long> journalIds = new ArrayList<>();
        boolean hasJournal = false;
        int brokerId = -1;
        String folderId = "";
        boolean inCluster = false;
        String clusterId = "";
        String clusterName = "";
        long checksum = -1;
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                parser.nextToken();
                switch (name) {
                    case "formatVersion" -> version = parser.getIntValue();
                    case JOURNAL_IDS -> {
                        while (parser.nextToken() == JsonToken.VALUE_STRING) {
                            journalIds.add(HexFormat.fromHexDigitsToLong(parser.getText()));
                        }
                    }
                    case "journal" -> hasJournal = parser.getBooleanValue();
                    case "brokerId" -> brokerId = parser.getIntValue();
                    case "folderId" -> folderId = parser.getText();
                    case "inCluster" -> inCluster = parser.getBooleanValue();
                    case "clusterId" -> clusterId = parser.getText();
                    case "clusterName" -> clusterName = parser.getText();
                    case CHECKSUM -> checksum = parser.getLongValue();
                    default -> parser.skipChildren();
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(file + " is no JSON as expected: " + e.getMessage(), e);
        }
        if (version < 1 || clusterId.isEmpty()) {
            throw new IOException(file + " has no formatVersion or no clusterId");
        }
        if (checksum >= 0 && checksum != checksumOf(clusterId, folderId)) {
            throw new IOException(file + " is damaged: its ids do not match its " + CHECKSUM
                    + ". Start the broker with an empty directory, so that it copies everything again."
                    + " If you have changed an id on purpose, remove " + CHECKSUM);
        }
        return new FolderMeta(
                version,
                brokerId,
                folderId.isEmpty() ? clusterId : folderId,
                inCluster || version == CLUSTER_FORMAT,
                clusterId,
                clusterName,
                hasJournal ? Optional.of(List.copyOf(journalIds)) : Optional.empty());
    }

    /** A broker with a wrong cluster id would tell the healthy brokers that they are in the wrong cluster. */
    private static long checksumOf(String clusterId, String folderId) {
        return CheckpointText.checksum((clusterId + " " + folderId).getBytes(StandardCharsets.UTF_8));
    }

    byte[] toJson() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = new JsonFactory().createGenerator(bytes)) {
            json.useDefaultPrettyPrinter();
            json.writeStartObject();
            json.writeNumberField("formatVersion", formatVersion);
            if (hasJournal()) {
                json.writeBooleanField("journal", true);
                json.writeArrayFieldStart(JOURNAL_IDS);
                for (long id : journalIds.orElseThrow()) {
                    json.writeString(HexFormat.of().toHexDigits(id));
                }
                json.writeEndArray();
            }
            json.writeNumberField("brokerId", brokerId);
            json.writeStringField("clusterId", clusterId);
            if (isInCluster) {
                json.writeBooleanField("inCluster", true);
                json.writeStringField("folderId", folderId);
                json.writeStringField("clusterName", clusterName);
                json.writeNumberField(CHECKSUM, checksumOf(clusterId, folderId));
            }
            json.writeEndObject();
        }
        return bytes.toByteArray();
    }

    /** 16 random bytes in base64url. It does not begin with a dash, because tools would take it for an option. */
    private static String newId() {
        String id = "-";
        while (id.startsWith("-")) {
            id = TopicIds.text(RandomIds.next());
        }
        return id;
    }

    private static BrokerException refused(String message) {
        return new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, message);
    }
}
