package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Losses;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.Verifier;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a broker keeps about the verification of its backup across restarts.
 *
 * @param position where the running pass continues
 * @param damaged some of the remote segments that the running or the last pass could not read
 * @param damagedSegments how many there are in all
 * @param isChainDamaged whether that pass could not read a restore point or a tail object
 */
record VerificationState(
        BackupStatus.Verified last,
        boolean isInPass,
        Verifier.Position position,
        List<Verifier.Position> damaged,
        long damagedSegments,
        boolean isChainDamaged) {
    private static final int MAX_KEPT = 100;

    static VerificationState read(JsonObject in) {
        if (!in.has("position")) {
            return new VerificationState(
                    BackupStatus.Verified.NEVER, false, Verifier.Position.FIRST, List.of(), 0, false);
        }
        return new VerificationState(
                new BackupStatus.Verified(in.int64("verifiedMs"), in.int64("damagedObjects")),
                in.bool("inPass", false),
                readPosition(in.object("position")),
                in.list("damaged", VerificationState::readPosition),
                in.int64("damagedSegments"),
                in.bool("chainDamaged", false));
    }

    JsonObject toJson() {
        return JsonObject.EMPTY
                .with("verifiedMs", last.timeMs())
                .with("damagedObjects", last.damagedObjects())
                .with("inPass", isInPass)
                .with("position", jsonOf(position))
                .with("damaged", damaged.stream().map(VerificationState::jsonOf).toList())
                .with("damagedSegments", damagedSegments)
                .with("chainDamaged", isChainDamaged);
    }

    VerificationState begun() {
        return new VerificationState(last, true, Verifier.Position.FIRST, List.of(), 0, false);
    }

    /** The listing and the download may report the same object. */
    VerificationState after(Verifier.Position next, Losses losses) {
        List<Verifier.Position> further = losses.segments().stream()
                .map(lost ->
                        new Verifier.Position(lost.partition(), lost.remote().firstOffset()))
                .filter(at -> !damaged.contains(at))
                .toList();
        return new VerificationState(
                last,
                true,
                next,
                Stream.concat(damaged.stream(), further.stream())
                        .limit(MAX_KEPT)
                        .toList(),
                damagedSegments + further.size(),
                isChainDamaged || losses.chain().isPresent());
    }

    VerificationState ended(long nowMs) {
        BackupStatus.Verified result = new BackupStatus.Verified(nowMs, damagedSegments + (isChainDamaged ? 1 : 0));
        return new VerificationState(result, false, position, damaged, damagedSegments, isChainDamaged);
    }

    private static Verifier.Position readPosition(JsonObject in) {
        return new Verifier.Position(new PartitionId(in.string("topicId"), in.int32("partition")), in.int64("offset"));
    }

    private static JsonObject jsonOf(Verifier.Position at) {
        return JsonObject.EMPTY
                .with("topicId", at.partition().topicId())
                .with("partition", (long) at.partition().partition())
                .with("offset", at.offset());
    }
}
