package io.minikafka.broker.metrics;

import io.minikafka.broker.overload.BudgetWatch;

/** How full the budgets are. Threads: the one that scrapes. */
public record BudgetMetrics(BudgetWatch budgets) implements MetricSet {
    @Override
    public void addTo(Meters meters) {
        Family used = meters.gauge(
                "minikafka.budget.used",
                "ratio",
                "Used part of a budget, such as groups or segments; its limit applies at 1",
                "budget");
        meters.onScrape(() -> budgets.all().forEach(budget -> used.set(budget.ratio(), budget.name())));
    }
}
