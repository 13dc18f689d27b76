package io.minikafka.it.ledger;

import java.time.Duration;
import java.util.List;

/** The last step of each sequence: every reader gets what it has not got yet. */
record CatchUp() implements Step {
    @Override
    public void take(Run run) {
        take(run, new WriteStep.EndTransaction(true));
        take(run, new SiteStep.Pass(Duration.ofDays(4), true));
        for (Topic topic : List.copyOf(run.ledger.topics.values())) {
            for (Group group : run.ledger.groups.values()) {
                if (group.hasPositionIn(topic) && !group.unread(topic).isEmpty()) {
                    take(run, new GroupStep.Consume(group.name, topic.name, Reading.Ending.ABORT));
                }
            }
            for (Queue queue : run.ledger.queuesOn(topic)) {
                take(run, new WorkerStep.Receive(queue.name, topic.name, 10_000, "accept"));
            }
        }
    }

    private static void take(Run run, Step step) {
        step.take(run);
        run.audit();
    }
}
