package io.minikafka.quorum;

import io.minikafka.broker.cluster.QuorumLogContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three or more voters in this process, which reach each other as brokers do: through the relay at their ports. */
@Execution(ExecutionMode.CONCURRENT) // they mostly wait for timeouts of Raft
@Tag("slow")
final class RatisLogTest extends QuorumLogContract {
    @Override
    protected Machines machines(Path folder) {
        return new RelayedMachines(folder);
    }
}
