package io.minikafka.broker.handler;

import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.metadata.BrokerIdentity;
import io.minikafka.broker.overload.BudgetWatch;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.stats.LiveThreads;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.common.api.DescribeBroker;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The answer to {@code describeBroker}. */
public record BrokerDescription(
        BrokerIdentity identity,
        long startedMs,
        Path dataDir,
        OpenConnections connections,
        RequestStats requests,
        List<Supplier<List<DescribeBroker.SecurityProblem>>> securityProblems,
        BudgetWatch budgets,
        Supplier<List<String>> problems) {

    /** Looks at all threads, which is too slow for an event loop. */
    DescribeBroker.Result now(Access access) {
        return new DescribeBroker.Result(
                identity.brokerId(),
                identity.clusterId(),
                identity.version(),
                startedMs,
                dataDir.toAbsolutePath().toString(),
                System.getProperty("java.vm.vendor") + " " + System.getProperty("java.vm.name") + " "
                        + Runtime.version(),
                System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                        + System.getProperty("os.arch"),
                threads(),
                connections.described(),
                requests.batchingPauses(),
                securityProblems.stream()
                        .flatMap(source -> source.get().stream())
                        .map(problem -> LossWarning.shownTo(access, problem))
                        .toList(),
                budgets.all().stream().map(BrokerDescription::described).toList(),
                problems.get());
    }

    private static DescribeBroker.Budget described(BudgetWatch.Watched budget) {
        return new DescribeBroker.Budget(
                budget.name(),
                budget.unit(),
                budget.used().getAsLong(),
                budget.limit(),
                budget.isNearlyFull(),
                budget.remedy());
    }

    private static List<DescribeBroker.BrokerThread> threads() {
        ThreadMXBean bean = ManagementFactory.getThreadMXBean();
        boolean tellsCpu = bean.isThreadCpuTimeSupported() && bean.isThreadCpuTimeEnabled();
        List<DescribeBroker.BrokerThread> threads = new ArrayList<>();
        for (Thread thread : LiveThreads.all()) {
            long nanos = tellsCpu ? bean.getThreadCpuTime(thread.threadId()) : -1;
            threads.add(new DescribeBroker.BrokerThread(
                    thread.getName(), thread.getState().name(), nanos < 0 ? -1 : TimeUnit.NANOSECONDS.toMillis(nanos)));
        }
        threads.sort(Comparator.comparing(thread -> thread.name));
        return threads;
    }
}
