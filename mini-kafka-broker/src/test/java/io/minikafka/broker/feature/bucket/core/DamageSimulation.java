package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Loses, truncates and changes objects between the turns of clients, elections and a faulty store. The brokers have to make the backup
 * whole again, or to name the object if no log has its records.
 */
final class DamageSimulation {
    private static final int DAMAGES = 8;
    private static final Pattern GAP = Pattern.compile("no intact object has offsets \\d+ to (\\d+)");

    /** What became of the damaged objects. */
    final Set<Result> reached = EnumSet.noneOf(Result.class);

    private final QuietCluster quiet;
    private final SimWorld world;
    private final SimCluster cluster;
    private boolean hasAskedOperator; // since the last damage
    private long startBeforeDamage; // of the tiered partition

    enum Result {
        UPLOADED_AGAIN,
        REBUILT,
        REBUILT_ON_REQUEST,
        NAMED_AS_LOST
    }

    DamageSimulation(long seed) {
        quiet = new QuietCluster(seed);
        world = quiet.world;
        cluster = quiet.cluster;
        world.rollsAtRandom = true;
    }

    void run() {
        for (int i = 0; i < DAMAGES; i++) {
            for (int turns = 1 + world.random.nextInt(5); turns > 0; turns--) {
                turn();
            }
            Catalog catalog = comeToRest().catalog();
            world.check(verify(catalog).isEmpty(), () -> "the verification finds damage in a whole backup");
            List<String> keys = keysOf(catalog);
            if (!keys.isEmpty()) {
                damageAndRepair(catalog, world.pick(keys));
            }
        }
    }

    /** Failed rounds leave objects that no restore point names, which a rebuild must not be misled by. */
    private void turn() {
        world.nowMs += world.random.nextInt(300);
        for (int i = world.random.nextInt(25); i > 0; i--) {
            cluster.clients.act();
        }
        world.nowMs++;
        if (world.oneIn(4)) {
            cluster.electCleanly();
        } else if (world.oneIn(4)) {
            cluster.electUncleanly();
        }
        roundWithFaults();
    }

    private void roundWithFaults() {
        world.hasFaults = true;
        world.attempt(quiet::round);
        world.hasFaults = false;
        quiet.store.landAll();
    }

    /** The newest restore point is left out, because an operator has to decide about it. */
    private List<String> keysOf(Catalog catalog) {
        return switch (world.random.nextInt(4)) {
            case 0 -> catalog.tailObjects().stream().map(StoredObject::key).toList();
            case 1 ->
                catalog.partitions().keySet().stream()
                        .sorted()
                        .flatMap(id -> catalog.partition(id).segments().stream()
                                .map(one -> one.object(id).key()))
                        .toList();
            default ->
                LongStream.range(catalog.head().full(), catalog.head().number())
                        .mapToObj(ObjectKeys::point)
                        .toList();
        };
    }

    private void damageAndRepair(Catalog before, String key) {
        hasAskedOperator = false;
        startBeforeDamage = tieredStart(before);
        byte[] intact = quiet.objects.remove(key);
        if (world.oneIn(3)) {
            quiet.objects.put(key, Arrays.copyOf(intact, world.random.nextInt(intact.length)));
        } else if (world.oneIn(2)) {
            quiet.objects.put(key, intact.clone());
            quiet.objects.get(key)[intact.length - 6] ^= 1;
        }
        world.check(verify(before).toString().contains(key), () -> "the verification misses " + key);
        if (!world.oneIn(3)) {
            cluster.restartAll();
            roundWithFaults();
        }
        verify(comeToRest().catalog()).forEach(quiet.driver()::repairVerified);
        roundWithFaults();

        Set<String> faults = comeToRest().unreadable();
        if (!faults.isEmpty()) {
            world.check(
                    faults.toString().contains(key) && isOnlyInBucket(before, key), () -> key + " leaves " + faults);
            quiet.objects.put(key, intact);
            quiet.driver().checkChain();
            world.check(comeToRest().unreadable().isEmpty(), () -> "a fault outlasts the return of " + key);
        }
        reached.add(faults.isEmpty() ? Result.UPLOADED_AGAIN : Result.NAMED_AS_LOST);
        if (quiet.bucket
                .findPoint(before.head().number() + 1)
                .filter(RestorePoint::isRebuilt)
                .isPresent()) {
            reached.add(hasAskedOperator ? Result.REBUILT_ON_REQUEST : Result.REBUILT);
        }
        // The log of a new leader may lack a deletion that no client has seen confirmed.
        long start = Math.min(startBeforeDamage, cluster.tiering.topic().log().start);
        world.check(
                hasAskedOperator || tieredStart(comeToRest().catalog()) >= start,
                () -> "deleted records are back after the loss of " + key);
        quiet.restore();
    }

    private long tieredStart(Catalog catalog) {
        return catalog.partition(cluster.tiering.topic().id).range().startOffset();
    }

    private boolean isOnlyInBucket(Catalog catalog, String key) {
        SimPartition tiered = cluster.tiering.topic();
        return catalog.partition(tiered.id).segments().stream()
                .anyMatch(one -> one.object(tiered.id).key().equals(key) && one.firstOffset() < tiered.log().start);
    }

    private List<Losses> verify(Catalog catalog) {
        Verifier pass = new Verifier(quiet.bucket, catalog.head().number(), Verifier.Position.FIRST);
        return Stream.generate(() -> pass.next(catalog))
                .takeWhile(Optional::isPresent)
                .map(checked -> checked.get().losses())
                .filter(losses -> !losses.isEmpty())
                .toList();
    }

    /** Runs rounds until one has nothing to do. */
    private Driver.Outcome comeToRest() {
        String last = "";
        boolean mustRepeatTrim = false;
        for (int i = 0; i < 20; i++) {
            world.nowMs++;
            cluster.acceptLosses();
            try {
                Driver.Outcome outcome = quiet.round();
                quiet.driver().mayBeginAnew(false);
                if (mustRepeatTrim) {
                    mustRepeatTrim = false;
                    cluster.tiering.deleteBefore(startBeforeDamage);
                } else if (!outcome.hasWritten() && outcome.catalog().head().isComplete()) {
                    return outcome;
                }
                last = outcome.catalog().head().toString();
            } catch (BrokerException e) {
                last = e.getMessage();
                mustRepeatTrim = namesDeletedRecords(last);
                if (mustRepeatTrim || last.contains("it may have deleted")) {
                    hasAskedOperator = true;
                    quiet.driver().mayBeginAnew(true);
                }
            }
        }
        throw world.fail("the rounds do not come to rest: " + last, null);
    }

    /** Records that were deleted before their upload look like a gap if the restore point with the deletion is lost. */
    private boolean namesDeletedRecords(String refusal) {
        Matcher gap = GAP.matcher(refusal);
        return gap.find() && Long.parseLong(gap.group(1)) < startBeforeDamage;
    }
}
