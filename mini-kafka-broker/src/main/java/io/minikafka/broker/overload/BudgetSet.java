package io.minikafka.broker.overload;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Budgets of one size, such as one for each shard of a coordinator. Threads: any. */
public final class BudgetSet {
    private final Set<Budget> all = ConcurrentHashMap.newKeySet();

    public void add(Budget budget) {
        all.add(budget);
    }

    public void remove(Budget budget) {
        all.remove(budget);
    }

    /** The use of the fullest one. */
    public long mostUsed() {
        return all.stream().mapToLong(Budget::used).max().orElse(0);
    }

    public long totalUsed() {
        return all.stream().mapToLong(Budget::used).sum();
    }
}
