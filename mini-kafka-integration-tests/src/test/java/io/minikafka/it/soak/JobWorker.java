package io.minikafka.it.soak;

import io.minikafka.consumer.AcknowledgeType;
import io.minikafka.it.soak.JobClient.Held;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * {@code JobWorker KIND ADDRESSES SEED}: a program whose workers accept, release and reject jobs at random. Some hang, or leave with
 * the jobs that they hold. It prints each {@link JobEvent}, and ends with its standard input.
 */
public final class JobWorker {
    private static final int WORKERS = 2;
    private static final int LONGEST_LIFE_MS = 10_000;
    private static final PrintStream EVENTS = System.out;

    private final JobClient.Kind kind;
    private final String addresses;
    private final Random random;

    private enum Verdict {
        ACCEPT(AcknowledgeType.ACCEPT, JobEvent.Type.ACCEPTING, JobEvent.Type.ACCEPTED),
        RELEASE(AcknowledgeType.RELEASE, JobEvent.Type.RELEASING, JobEvent.Type.RELEASED),
        REJECT(AcknowledgeType.REJECT, JobEvent.Type.REJECTING, JobEvent.Type.REJECTED);

        private final AcknowledgeType type;
        private final JobEvent.Type before;
        private final JobEvent.Type confirmed;

        Verdict(AcknowledgeType type, JobEvent.Type before, JobEvent.Type confirmed) {
            this.type = type;
            this.before = before;
            this.confirmed = confirmed;
        }
    }

    private JobWorker(JobClient.Kind kind, String addresses, long seed) {
        this.kind = kind;
        this.addresses = addresses;
        this.random = new Random(seed);
    }

    public static void main(String[] args) throws IOException {
        System.setOut(System.err); // for what libraries log
        Random seeds = new Random(Long.parseLong(args[2]));
        for (int i = 0; i < WORKERS; i++) {
            JobWorker worker = new JobWorker(JobClient.Kind.valueOf(args[0]), args[1], seeds.nextLong());
            new Thread(worker::run, "worker-" + i).start();
        }
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    /** Uses one client after the other. A queue does not promise that calls succeed while brokers fail. */
    private void run() {
        while (true) {
            try (JobClient client = kind.open(addresses, random)) {
                long endMs = System.currentTimeMillis() + random.nextInt(LONGEST_LIFE_MS);
                List<Held> jobs = receive(client);
                // Only a client that has got jobs leaves, so that one gets to work on the slowest machine.
                while (jobs.isEmpty() || System.currentTimeMillis() < endMs) {
                    work(client, jobs);
                    jobs = receive(client);
                }
            } catch (IOException | RuntimeException e) {
                System.err.println("a call has failed: " + e);
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private static List<Held> receive(JobClient client) throws IOException, InterruptedException {
        List<Held> jobs = client.poll();
        jobs.forEach(job -> print(JobEvent.Type.DELIVERED, job, job.sinceMs()));
        return jobs;
    }

    private void work(JobClient client, List<Held> jobs) throws IOException, InterruptedException {
        if (jobs.isEmpty()) {
            return;
        }
        boolean hangs = random.nextInt(300) == 0;
        LockSupport.parkNanos(Duration.ofMillis(hangs ? Jobs.LOCK_MS - 50 + random.nextInt(100) : random.nextInt(20))
                .toNanos());
        long decidedMs = System.currentTimeMillis();
        List<Verdict> verdicts = new ArrayList<>();
        for (Held job : jobs) {
            int dice = random.nextInt(100);
            Verdict verdict = dice < 3 ? Verdict.REJECT : dice < 30 ? Verdict.RELEASE : Verdict.ACCEPT;
            verdicts.add(verdict);
            print(verdict.before, job, decidedMs);
            job.acknowledge().accept(verdict.type);
        }
        Set<Object> confirmed = client.commit();
        for (int i = 0; i < jobs.size(); i++) {
            if (confirmed.contains(jobs.get(i).unit())) {
                print(verdicts.get(i).confirmed, jobs.get(i), decidedMs);
            }
        }
    }

    /** In one write, so that {@code kill -9} leaves no half of a line. */
    private static void print(JobEvent.Type type, Held job, long fromMs) {
        EVENTS.print(new JobEvent(type, job.job(), job.deliveryCount(), fromMs, System.currentTimeMillis()) + "\n");
        EVENTS.flush();
    }
}
