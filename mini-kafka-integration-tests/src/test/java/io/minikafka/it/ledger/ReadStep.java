package io.minikafka.it.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.it.cli.Ran;
import java.util.List;
import java.util.function.Predicate;

/** The commands that read a topic to its end without a group of the application. */
sealed interface ReadStep extends Step {
    String CONDITION = " --where key!=\"k0\"";

    record Export(String topic, boolean searches, Reading.Ending ending) implements ReadStep {
        @Override
        public void take(Run run) {
            run.ledger.find(topic).ifPresent(source -> {
                Reading reading = new Reading(run, source, ending);
                Ran ran = reading.execute("consume " + topic + " --json" + (searches ? CONDITION : ""));
                run.audit();
                List<Entry> printed = printed(run, ran);
                reading.check(
                        ran,
                        searches ? "a search" : "an export",
                        leftOut(searches).or(printed::contains));
                run.reached.add(getClass());
            });
        }
    }

    record Count(String topic, Reading.Ending ending) implements ReadStep {
        @Override
        public void take(Run run) {
            run.ledger.find(topic).ifPresent(source -> {
                Reading reading = new Reading(run, source, ending);
                Ran ran = reading.execute("consume " + topic + " --count");
                run.audit();
                reading.check(
                        ran,
                        "a count",
                        entry -> reading.owed().indexOf(entry)
                                < Long.parseLong(ran.out().strip()));
                run.reached.add(getClass());
            });
        }
    }

    /** It may refuse for many reasons, such as a target with too few partitions. */
    record Copy(String topic, String target, boolean searches, boolean skipsDeleted, Reading.Ending ending)
            implements ReadStep {
        @Override
        public void take(Run run) {
            run.ledger.find(topic).filter(_ -> !topic.equals(target)).ifPresent(source -> copy(run, source));
        }

        private void copy(Run run, Topic source) {
            boolean isNew = run.ledger.find(target).isEmpty();
            String condition = searches ? CONDITION : "";
            Reading reading = new Reading(run, source, ending);
            Ran ran = reading.execute("topics copy " + topic + " " + target + condition + " --append --yes"
                    + (skipsDeleted ? " --skip-deleted" : ""));
            if (isNew
                    && run.site.admin().listTopics().join().stream()
                            .anyMatch(each -> each.name().equals(target))) {
                run.ledger
                        .topic(target)
                        .configs
                        .putAll(Run.own(run.site.admin().describeConfigs(target).join()));
            }
            run.audit();
            if (ran.status() != 0) {
                return;
            }
            Topic copy = run.ledger.topic(target);
            Predicate<Entry> isSettled = leftOut(searches).or(entry -> isIn(copy, entry));
            reading.requireAll("a copy", isSettled);
            for (Entry entry : run.copies.missed(source, copy, condition)) {
                Violation.unless(skipsDeleted || isSettled.test(entry), "a copy has silently missed a record", entry);
            }
            run.copies.complete(source, copy, condition);
            run.reached.add(getClass());
        }

        private static boolean isIn(Topic copy, Entry entry) {
            return copy.entries().stream()
                    .anyMatch(copied -> copied.value.equals(entry.value)
                            || (copy.hasPolicy("compact") && copied.key.equals(entry.key)));
        }
    }

    /** The entries in the output of {@code consume --json}. */
    static List<Entry> printed(Run run, Ran ran) {
        return ran.json().stream().map(record -> entryOf(run, record)).toList();
    }

    static Entry entryOf(Run run, JsonNode record) {
        return run.ledger.received(
                record.get("topic").asText(),
                record.get("partition").asInt(),
                record.get("offset").asLong(),
                record.get("value").asText());
    }

    private static Predicate<Entry> leftOut(boolean searches) {
        return entry -> searches && entry.key.equals("k0");
    }
}
