package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.consumer.listener.Listener;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The threads on which a listener runs its handlers. */
final class ListenerThreadsTest extends ListenerTestBase {
    private static final InheritableThreadLocal<String> USER = new InheritableThreadLocal<>();

    @Test
    void aVirtualThreadStartsOnlyWhenAllOthersAreBusy() {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        Listener listener = start(group().concurrency(1000), record -> {
            threads.add(Thread.currentThread());
            if (record.key() == null) {
                gate.await();
            }
        });

        for (int offset = 1; offset <= 5; offset++) {
            produce(0, "ann");
            awaitCommitted(offset);
        }
        assertThat(threads).hasSize(1);
        produce(0, null, null, null);

        eventually(() -> assertThat(threads).hasSize(3).allMatch(Thread::isVirtual));
        gate.countDown();
        awaitCommitted(8);
        listener.close();
        eventually(() -> assertThat(threads).noneMatch(Thread::isAlive));
    }

    @Test
    void aThreadInheritsFromTheCallerOfStartAndNotFromAHandler() {
        List<String> inherited = new CopyOnWriteArrayList<>();
        USER.set("application");
        try {
            start(group().concurrency(2), record -> {
                if (record.offset() > 0) {
                    inherited.add(USER.get());
                    gate.await();
                }
                USER.set("handler");
            });
        } finally {
            USER.remove();
        }
        produce(0, "ann");
        awaitCommitted(1);

        produce(0, "bob", "eve");

        eventually(() -> assertThat(inherited).containsExactlyInAnyOrder("handler", "application"));
    }
}
