package io.minikafka.broker.feature.schema;

import io.minikafka.broker.coordinator.CoordinatorShard;
import io.minikafka.broker.coordinator.ShardLog;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.common.error.BrokerException;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of the registry, and the log that keeps it. A change is applied when it is appended, but {@link Schemas} responds
 * only when the write is settled.
 *
 * <p>Threads: {@code mini-kafka-schemas}.
 */
final class SchemaShard implements CoordinatorShard {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaShard.class);

    private final ShardLog log;
    private final SchemaState state;
    private final SchemaHost host;
    private final EventExecutor owner;
    private final Consumer<SchemaStats> stats;
    private int skipped;
    private boolean isJumpUnwritten;

    SchemaShard(ShardLog log, SchemaState state, SchemaHost host, EventExecutor owner, Consumer<SchemaStats> stats) {
        this.log = log;
        this.state = state;
        this.host = host;
        this.owner = owner;
        this.stats = stats;
    }

    SchemaState state() {
        assert owner.inEventLoop();
        return state;
    }

    /** Returns the state to the thread of the formats, which only reads it. {@link Schemas} explains why that is safe. */
    SchemaState stateForDecision() {
        return state;
    }

    @Override
    public void replay(byte[] key, byte[] value) {
        assert owner.inEventLoop();
        try {
            SchemaRecords.apply(key, value, state);
        } catch (BrokerException e) {
            skipped++;
        }
    }

    @Override
    public void loaded() {
        assert owner.inEventLoop();
        List<Version> broken = state.versions()
                .filter(version -> state.schema(version.id()).isEmpty())
                .toList();
        broken.forEach(version -> state.put(version.subject(), version.number(), Optional.empty()));
        if (skipped > 0 || !broken.isEmpty()) {
            LOG.warn(
                    "Skipped {} record(s) of __schemas that this version cannot read, and {} version(s) whose schema is missing",
                    skipped,
                    broken.size());
        }
        if (log.hasLostRecords()) {
            jump(state.ids().afterReportedLoss(host.nowMs()));
        } else {
            host.unknownUntilMs().ifPresent(lossMs -> jump(state.ids().afterLoss(lossMs, host.nowMs())));
        }
        stats.accept(state.stats());
    }

    /**
     * Skips the ids that lost records may have used. Only the next write stores the jump, because after a loss too few replicas
     * may be in sync to write now. Until then each load repeats the jump.
     */
    private void jump(SchemaIds ids) {
        if (ids.last() > state.ids().last()) {
            LOG.info(
                    "__schemas may lack the newest schemas, for example after a restore. So that none of their ids is given out again, ids jump from {} to {}",
                    state.ids().last(),
                    ids.last());
        }
        isJumpUnwritten = !ids.equals(state.ids());
        state.put(ids);
    }

    /** Appends the records as one batch. If that throws, nothing has changed. */
    void write(List<StateRecord> records) {
        assert owner.inEventLoop();
        if (records.isEmpty()) {
            return;
        }
        List<StateRecord> batch = new ArrayList<>(records);
        if (isJumpUnwritten) {
            batch.add(0, SchemaRecords.of(state.ids()));
        }
        log.append(batch);
        isJumpUnwritten = false;
        batch.forEach(record -> SchemaRecords.apply(record.key(), record.value().orElse(null), state));
        stats.accept(state.stats());
    }

    @Override
    public void close(BrokerException reason) {
        assert owner.inEventLoop();
        stats.accept(SchemaStats.NONE);
    }
}
