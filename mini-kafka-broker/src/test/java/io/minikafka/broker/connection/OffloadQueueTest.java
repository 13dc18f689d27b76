package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Who waits for a thread that many clients need. */
final class OffloadQueueTest {
    private final Deque<Runnable> thread = new ArrayDeque<>();
    private final Deque<Runnable> longThread = new ArrayDeque<>();
    private final OffloadQueue turns = new OffloadQueue(List.of(thread::add), longThread::add, LoopShare::readCost);
    private final List<String> ran = new ArrayList<>();

    private static LoopShare newClient() {
        return LoopShare.of(new EmbeddedChannel());
    }

    private static LoopShare client(long neededMs) {
        LoopShare client = newClient();
        client.readCost().expect(TimeUnit.MILLISECONDS.toNanos(neededMs));
        return client;
    }

    private void add(LoopShare client, String task) {
        turns.of(client).execute(() -> ran.add(task));
    }

    private void runNext() {
        thread.remove().run();
    }

    @Test
    void aClientThatNeedsLittleHardlyWaits() {
        for (int i = 0; i < 30; i++) {
            add(client(20), "much");
        }
        add(client(1), "little");

        runNext();

        assertThat(ran).containsExactly("little");
    }

    @Test
    void thoseWhoNeedTheSameComeInTheirOrder() {
        for (int i = 0; i < 9; i++) {
            add(client(5), "" + i);
        }

        while (!thread.isEmpty()) {
            runNext();
        }

        assertThat(ran).containsExactly("0", "1", "2", "3", "4", "5", "6", "7", "8");
    }

    @Test
    void whatFreesMemoryComesBeforeWhatTakesAsLong() {
        add(client(20), "request");
        turns.writing(client(22)).execute(() -> ran.add("answer"));
        add(client(1), "little");

        runNext();
        runNext();

        assertThat(ran).containsExactly("little", "answer");
    }

    /** Each answer that waits takes memory, and hundreds of clients may ask for long ones. */
    @Test
    void furtherAnswersComeFirstWhileSeveralWait() {
        for (int i = 1; i <= 6; i++) {
            String answer = "answer " + i;
            turns.writing(client(20)).execute(() -> ran.add(answer));
        }
        add(client(1), "little");

        runNext();
        runNext();

        assertThat(ran).containsExactly("answer 6", "little");
    }

    @Test
    void whoFindsResultsFasterThanTheyAreWrittenWritesThemItself() {
        for (int i = 1; i <= 18; i++) {
            String answer = "answer " + i;
            turns.writing(client(20)).execute(() -> ran.add(answer));
        }

        assertThat(ran).containsExactly("answer 17", "answer 18");
    }

    @Test
    void nobodyWaitsForTheEndOfAVeryLongTask() {
        add(client(500), "very much");
        add(client(20), "much");

        runNext();
        assertThat(ran).containsExactly("much");
        assertThat(thread).isEmpty();
        longThread.remove().run();

        assertThat(ran).containsExactly("much", "very much");
    }

    @Test
    void aPauseOfTheProcessIsNotTimeOfTheClientThatItHits() {
        LoopShare client = client(1);
        turns.of(client).execute(() -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(60)));

        runNext();

        assertThat(client.readCost().nanos()).isLessThan(TimeUnit.MILLISECONDS.toNanos(30));
    }

    @Test
    void aNewClientThatAsksForLittleDoesNotWaitForThoseThatAskForMuch() {
        for (int i = 0; i < 30; i++) {
            LoopShare reader = newClient();
            reader.readCost().expectRecords(1 << 20);
            add(reader, "page");
        }
        LoopShare reader = newClient();
        reader.readCost().expectRecords(100);
        add(reader, "record");

        runNext();

        assertThat(ran).containsExactly("record");
    }

    @Test
    void whoNeedsMuchHasHisTurnHoweverManyNeedLittle() {
        add(client(20), "much");
        for (int i = 0; i < 10; i++) {
            add(client(1), "little");
        }

        for (int i = 0; i < 4; i++) {
            runNext();
        }

        assertThat(ran).containsExactly("little", "little", "little", "much");
    }

    /** Otherwise one thread could make answers faster than the other one writes them, until the heap is full. */
    @Test
    void anAnswerIsWrittenByTheThreadThatHasMadeIt() {
        LoopShare client = client(20);
        turns.of(client).execute(() -> {
            ran.add("made");
            client.readCost().becameLong();
        });
        runNext();

        turns.writing(client).execute(() -> ran.add("written"));
        runNext();

        assertThat(ran).containsExactly("made", "written");
    }

    @Test
    void eachEventLoopKeepsItsOwnThread() {
        Deque<Runnable> second = new ArrayDeque<>();
        OffloadQueue queue = new OffloadQueue(List.of(thread::add, second::add), longThread::add, LoopShare::readCost);
        LoopShare one = newClient();

        for (LoopShare client : List.of(one, one, newClient(), one)) {
            queue.of(client).execute(() -> {});
        }

        assertThat(thread).hasSize(3);
        assertThat(second).hasSize(1);
    }
}
