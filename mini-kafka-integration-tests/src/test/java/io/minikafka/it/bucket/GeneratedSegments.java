package io.minikafka.it.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Catalog;
import io.minikafka.broker.feature.bucket.core.ObjectKeys;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.PointId;
import io.minikafka.broker.feature.bucket.core.RemoteSegment;
import io.minikafka.broker.feature.bucket.store.FolderStore;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.GZIPOutputStream;

/**
 * Multiplies the only remote segment of a bucket, which has one record, and names the copies in a full restore point. Only the last object
 * of a partition and those at multiples of {@link #READABLE_EVERY} have their own offset. The others are hard links, which take no room.
 */
final class GeneratedSegments {
    static final int READABLE_EVERY = 1_000;

    private final Path directory;
    private final Catalog catalog;
    private final PartitionId first;
    private final RemoteSegment model;
    private final byte[] batch;

    GeneratedSegments(Path directory) {
        Bucket bucket = new Bucket(directory.toUri().toString(), new FolderStore(directory));
        this.directory = directory;
        catalog = Catalog.load(bucket, bucket.point(bucket.newestNumber()).head(), Runnable::run);
        first = catalog.partitions().keySet().stream()
                .filter(id -> catalog.partition(id).hasTieredRecordsFrom(0))
                .findAny()
                .orElseThrow();
        model = catalog.partition(first).segments().get(0);
        batch = bucket.download(model.object(first));
    }

    void write(int partitions, int segmentsEach) throws IOException {
        long number = catalog.head().number() + 1;
        Path file = directory.resolve(ObjectKeys.point(number));
        try (Writer out =
                new BufferedWriter(new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(file)), UTF_8))) {
            out.write("""
                    {"format":1,"number":%d,"tag":"0000000000000001","previousTag":"%s","timeMs":%d,"full":%1$d,
                    "restores":0,"unsaved":[],"removed":[],"tailObjects":[],"metadata":%s,"partitions":[
                    """.formatted(
                            number,
                            PointId.tagText(catalog.head().id().tag()),
                            System.currentTimeMillis(),
                            catalog.metadata()));
            for (int partition = 0; partition < partitions; partition++) {
                out.write(partition == 0 ? "" : ",");
                writePartition(out, new PartitionId(first.topicId(), partition), segmentsEach);
            }
            out.write("]}");
        }
    }

    private void writePartition(Writer out, PartitionId id, int count) throws IOException {
        out.write("""
                {"topicId":"%s","partition":%d,"startOffset":0,"segmentEnd":%d,"endOffset":%3$d,"lastEpoch":%d,
                "lastCrc":0,"tailsSince":1,"tailBytes":0,"source":"0000000000000000","tiered":true,"tails":[],
                "segments":{"dropped":0,"kept":0,"added":[
                """.formatted(id.topicId(), id.partition(), count, model.lastEpoch()));
        Path readable = Files.createDirectories(directory.resolve(ObjectKeys.SEGMENTS + id));
        for (int offset = 0; offset < count; offset++) {
            RemoteSegment segment = moveBatchTo(offset);
            Path object = directory.resolve(segment.object(id).key());
            if (offset % READABLE_EVERY == 0 || offset == count - 1) {
                readable = Files.write(object, batch);
            } else {
                Files.createLink(object, readable);
            }
            out.write((offset == 0 ? "" : ",") + json(segment));
        }
        out.write("]}}");
    }

    /** Tags and checksums all differ, so the restore point compresses about as badly as a real one. */
    private RemoteSegment moveBatchTo(long offset) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.wrap(batch).putLong(0, offset));
        PointId round = new PointId(1, offset * 0x9E3779B97F4A7C15L);
        return new RemoteSegment(
                offset,
                offset + 1,
                model.lastEpoch(),
                model.maxTimestamp(),
                model.uploadedMs(),
                batch.length,
                round,
                batch.length,
                (int) crc.getValue());
    }

    private static String json(RemoteSegment segment) {
        return "{\"firstOffset\":" + segment.firstOffset() + ",\"endOffset\":" + segment.endOffset()
                + ",\"lastEpoch\":" + segment.lastEpoch() + ",\"maxTimestamp\":" + segment.maxTimestamp()
                + ",\"uploadedMs\":" + segment.uploadedMs() + ",\"batchBytes\":" + segment.batchBytes()
                + ",\"number\":1,\"tag\":\"" + PointId.tagText(segment.round().tag())
                + "\",\"bytes\":" + segment.bytes() + ",\"crc\":" + segment.crc() + "}";
    }
}
