package io.minikafka.it.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.feature.mirror.source.SourceConfig;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A mirror's {@link Source} on a thread of its own, for tests that wait for each result. */
final class TestSource implements AutoCloseable {
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Source source;

    /** What a fetch has brought for one partition: the base offsets of its batches, or an error. */
    record Read(boolean newConnection, List<Long> batches, String error) {}

    /** Each setting is {@code key=value}. */
    TestSource(String address, String... settings) {
        Map<String, String> all = new HashMap<>();
        for (String setting : settings) {
            all.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        source = Source.open(SourceConfig.of(address, all), loop.next());
    }

    <T> CompletableFuture<T> begin(Function<Source, CompletableFuture<T>> call) {
        return CompletableFuture.completedFuture(source).thenComposeAsync(call, loop);
    }

    <T> T get(Function<Source, CompletableFuture<T>> call) {
        try {
            return begin(call).join();
        } catch (CompletionException e) {
            throw BrokerException.of(e);
        }
    }

    /** Partition 0 of a topic, as the metadata has it now. */
    Source.Wanted wanted(String name, long offset) {
        Source.Topic topic = get(Source::metadata).topics().get(name);
        return new Source.Wanted(
                new TopicPartition(name, 0), topic.id(), topic.leaders().get(0).epoch(), offset, 8 << 20);
    }

    Read read(Source.Wanted wanted) {
        try (Source.Fetched fetched = get(from -> from.fetch(1, List.of(wanted), 8 << 20, 0))) {
            Source.Part part = fetched.parts().get(0);
            List<Long> batches = new ArrayList<>();
            for (RecordBatch batch : RecordBatches.in(part.batches())) {
                batches.add(
                        batch.isCrcValid() && part.partition().equals(wanted.partition()) ? batch.baseOffset() : -1);
            }
            return new Read(
                    fetched.newConnection(),
                    batches,
                    part.error().map(Throwable::getMessage).orElse(""));
        }
    }

    @Override
    public void close() {
        loop.submit(source::close).syncUninterruptibly();
        loop.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
