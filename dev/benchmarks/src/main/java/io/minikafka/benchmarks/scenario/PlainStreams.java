package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.system.Http;
import io.minikafka.benchmarks.system.SeaweedFs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Transfers objects over four HTTP connections, from and to memory, without signatures or checksums. */
record PlainStreams(SeaweedFs store, String prefix, int objects) {
    static final int OBJECT_BYTES = 16 << 20;

    private static final int STREAMS = 4;

    private interface Transfer {
        void run(HttpURLConnection connection) throws IOException;
    }

    /** Returns MB/s. */
    double upload() throws InterruptedException, ExecutionException {
        byte[] content = new byte[OBJECT_BYTES];
        new Random(42).nextBytes(content);
        return rate("PUT", connection -> {
            connection.setDoOutput(true);
            connection.setRequestProperty("Content-Type", "application/octet-stream");
            connection.setFixedLengthStreamingMode(content.length);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(content);
            }
            connection.getInputStream().close();
        });
    }

    /** Reads the uploaded objects, and returns MB/s. */
    double download() throws InterruptedException, ExecutionException {
        return rate("GET", connection -> {
            byte[] buffer = new byte[1 << 17];
            try (InputStream in = connection.getInputStream()) {
                for (int read = 0; read < OBJECT_BYTES; read += buffer.length) {
                    if (in.readNBytes(buffer, 0, buffer.length) < buffer.length) {
                        throw new IOException(connection.getURL() + " is incomplete");
                    }
                }
            }
        });
    }

    private double rate(String method, Transfer transfer) throws InterruptedException, ExecutionException {
        List<Callable<Void>> requests = new ArrayList<>();
        for (int i = 0; i < objects; i++) {
            String path = "/" + SeaweedFs.BUCKET + "/" + prefix + "/" + i;
            requests.add(() -> {
                transfer.run(Http.open(method, store.port(), path));
                return null;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(STREAMS, task -> new Thread(task, "plain-stream"));
        try {
            long startNanos = System.nanoTime();
            for (Future<Void> request : threads.invokeAll(requests)) {
                request.get();
            }
            return objects * (OBJECT_BYTES / 1e6) / ((System.nanoTime() - startNanos) / 1e9);
        } finally {
            threads.shutdownNow();
        }
    }
}
