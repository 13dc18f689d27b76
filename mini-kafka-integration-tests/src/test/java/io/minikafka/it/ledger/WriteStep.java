package io.minikafka.it.ledger;

import java.util.Optional;

/** What producers do. */
sealed interface WriteStep extends Step {
    record Write(Writer.Records records) implements WriteStep {
        @Override
        public void take(Run run) {
            run.writer.write(records);
        }
    }

    /** Writes a few megabytes to one partition, unless the broker has that much already: each audit reads them. */
    record Fill(String topic) implements WriteStep {
        private static final int VALUE_BYTES = 500_000;
        private static final int COUNT = 7;

        @Override
        public void take(Run run) {
            if (run.ledger.topics.values().stream()
                            .flatMap(each -> each.readable().stream())
                            .filter(entry -> entry.value.length() == VALUE_BYTES)
                            .count()
                    < COUNT) {
                run.writer.write(new Writer.Records(topic, COUNT, 0, VALUE_BYTES, Optional.empty()));
            }
        }
    }

    record WriteInTransaction(Writer.Records records) implements WriteStep {
        @Override
        public void take(Run run) {
            run.writer.writeInTransaction(records);
        }
    }

    record EndTransaction(boolean commits) implements WriteStep {
        @Override
        public void take(Run run) {
            run.writer.endTransaction(commits);
        }
    }
}
