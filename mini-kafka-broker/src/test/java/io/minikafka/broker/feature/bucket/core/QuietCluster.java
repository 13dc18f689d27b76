package io.minikafka.broker.feature.bucket.core;

import java.util.NavigableMap;

/** The cluster of the simulation without faults, for tests that arrange one situation themselves. */
final class QuietCluster {
    final SimWorld world;
    final SimStore store;
    final SimCluster cluster;
    final NavigableMap<String, byte[]> objects;
    final Bucket bucket;

    QuietCluster() {
        this(1);
    }

    QuietCluster(long seed) {
        world = new SimWorld(seed);
        store = new SimStore(world);
        cluster = new SimCluster(world, store);
        objects = store.content.objects;
        bucket = new Bucket("sim://bucket", store.content);
        store.isWatched = false;
        world.rollsAtRandom = false;
        cluster.startEmpty();
    }

    SimPartition topic(String name) {
        return cluster.partitions.get(name);
    }

    /** Writes one batch into a closed segment, and one into the active segment. */
    void write(String name) {
        SimPartition topic = topic(name);
        world.nowMs++;
        topic.appendAndCommit(new SimBatch.Data(-1, 0));
        topic.log().roll();
        topic.append(new SimBatch.Data(-1, 0));
        topic.era().committed.add(topic.log().lineage.get(topic.log().lineage.size() - 1));
        topic.era().endsByTime.put(world.nowMs, topic.log().end());
    }

    Driver driver() {
        return cluster.driver().orElseThrow().driver;
    }

    Driver.Outcome round() {
        return driver().round();
    }

    Sweeper.Result sweep() {
        return new Sweeper(bucket, cluster.owners.get(1)).sweep(round().catalog(), world.nowMs, SimWorld.HISTORY_MS);
    }

    String firstKey(String directory) {
        return store.content.keysBelow(directory).get(0);
    }

    /** Restores the newest restore point, and compares it with the model. */
    Restored restore() {
        PointHead head = new PointChoice(Long.MAX_VALUE, false).in(bucket, bucket.newestNumber());
        return Restored.from(world, bucket, Catalog.load(bucket, head, SimWorld.DIRECT), cluster);
    }
}
