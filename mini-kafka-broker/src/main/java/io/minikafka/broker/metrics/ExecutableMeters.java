package io.minikafka.broker.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.minikafka.broker.stats.LiveThreads;
import io.minikafka.common.text.Phrases;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The metrics that Micrometer cannot read in the native executable, under Micrometer's names. Its memory pools have no maximum,
 * its collectors send no notifications, and its {@link ThreadMXBean} lists no threads.
 */
final class ExecutableMeters {
    private static final String MEMORY_MAX = "jvm.memory.max";
    private static final String WHOLE_HEAP = "heap";

    private ExecutableMeters() {}

    /** Must come before Micrometer's metrics of the memory. */
    static void bindTo(MeterRegistry registry) {
        registry.config()
                .meterFilter(
                        MeterFilter.deny(id -> id.getName().equals(MEMORY_MAX) && !WHOLE_HEAP.equals(id.getTag("id"))));
        Gauge.builder(MEMORY_MAX, Runtime.getRuntime()::maxMemory)
                .description("The size up to which the heap may grow")
                .tags("area", "heap", "id", WHOLE_HEAP)
                .baseUnit("bytes")
                .register(registry);
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            FunctionTimer.builder(
                            "jvm.gc.pause",
                            collector,
                            GarbageCollectorMXBean::getCollectionCount,
                            GarbageCollectorMXBean::getCollectionTime,
                            TimeUnit.MILLISECONDS)
                    .description("The pauses for garbage collection")
                    .tag("gc", collector.getName())
                    .register(registry);
        }
        bindThreads(registry);
    }

    private static void bindThreads(MeterRegistry registry) {
        ThreadMXBean bean = ManagementFactory.getThreadMXBean();
        threads("live", "The threads that are alive", bean::getThreadCount).register(registry);
        threads("daemon", "The daemon threads that are alive", bean::getDaemonThreadCount)
                .register(registry);
        threads("peak", "The most threads that were alive at once", bean::getPeakThreadCount)
                .register(registry);
        FunctionCounter.builder("jvm.threads.started", bean, ThreadMXBean::getTotalStartedThreadCount)
                .description("The threads that were started")
                .baseUnit("threads")
                .register(registry);
        for (Thread.State state : Thread.State.values()) {
            threads("states", "The threads in this state", () -> countIn(state))
                    .tag("state", Phrases.word(state))
                    .register(registry);
        }
    }

    private static Gauge.Builder<Supplier<Number>> threads(String name, String description, Supplier<Number> count) {
        return Gauge.builder("jvm.threads." + name, count)
                .description(description)
                .baseUnit("threads");
    }

    private static long countIn(Thread.State state) {
        return LiveThreads.all().stream()
                .filter(thread -> thread.getState() == state)
                .count();
    }
}
