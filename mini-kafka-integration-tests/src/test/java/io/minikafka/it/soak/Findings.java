package io.minikafka.it.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts what happened, and collects the errors that were found. Threads: any. */
public final class Findings {
    private static final int SHOWN = 20;

    private final Map<String, LongAdder> counts = new TreeMap<>();
    private final List<String> firstErrors = new ArrayList<>();
    private int wrong;

    public void count(String what, long times) {
        LongAdder adder;
        synchronized (counts) {
            adder = counts.computeIfAbsent(what, name -> new LongAdder());
        }
        adder.add(times);
    }

    public synchronized void wrong(String what) {
        if (wrong++ < SHOWN) {
            System.err.println("WRONG: " + what);
            firstErrors.add(what);
        }
    }

    synchronized int wrong() {
        return wrong;
    }

    /** For the message of a failed test: its output may not be kept. */
    public synchronized List<String> firstErrors() {
        return List.copyOf(firstErrors);
    }

    @Override
    public String toString() {
        StringBuilder line = new StringBuilder();
        synchronized (counts) {
            counts.forEach(
                    (what, times) -> line.append(times).append(' ').append(what).append(", "));
        }
        return line.append(wrong()).append(" wrong").toString();
    }
}
