package io.minikafka.broker.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.minikafka.common.config.NativeExecutable;
import java.util.Optional;

/** Metrics of the JVM and the process. They keep Micrometer's names, which existing dashboards use. */
final class JvmMeters implements AutoCloseable {
    /** Empty in the native executable. */
    private final Optional<JvmGcMetrics> gc =
            NativeExecutable.path().isPresent() ? Optional.empty() : Optional.of(new JvmGcMetrics());

    void bindTo(MeterRegistry registry) {
        // Their names break the rules of Prometheus, and process.cpu.usage has the same information.
        registry.config()
                .meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"))
                .meterFilter(MeterFilter.denyNameStartsWith("system.cpu.count"));
        if (gc.isPresent()) {
            gc.get().bindTo(registry);
            new JvmThreadMetrics().bindTo(registry);
        } else {
            ExecutableMeters.bindTo(registry);
        }
        new JvmMemoryMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
    }

    @Override
    public void close() {
        gc.ifPresent(JvmGcMetrics::close);
    }
}
