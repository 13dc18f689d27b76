package io.minikafka.it.ledger;

import io.minikafka.it.cli.Ran;

/** Users and ACLs. A sequence with such a step runs on a broker that requires logins. */
sealed interface AccessStep extends Step {
    record ChangeAcl(Acls.Rule rule, boolean adds) implements AccessStep {
        @Override
        public void take(Run run) {
            run.analyst.login();
            String acl = Analyst.NAME + " read " + rule.pattern() + (rule.denies() ? " --deny" : "");
            if (run.shell.succeeds("acls " + (adds ? "add " : "remove ") + acl + " --yes")) {
                if (adds) {
                    run.ledger.acls.add(rule);
                } else {
                    run.ledger.acls.remove(rule);
                }
                run.reached.add(getClass());
            }
        }
    }

    record ReadAsAnalyst(String topic) implements AccessStep {
        @Override
        public void take(Run run) {
            if (run.ledger.find(topic).isEmpty() || run.ledger.topic(topic).hasOpenTransaction()) {
                return;
            }
            Ran ran = run.shell.runAs(run.analyst.login(), "consume " + topic + " --json");
            run.audit();
            Acls acls = run.ledger.acls;
            for (Entry entry : ReadStep.printed(run, ran)) {
                Violation.unless(acls.allow(topic), "a user has read a topic without permission", entry);
                Violation.unless(
                        entry.source == null || acls.allow(entry.source.name),
                        "a user has read a dead letter, but may not read its source",
                        entry);
                run.reached.add(getClass());
            }
        }
    }

    record ChangePassword() implements AccessStep {
        @Override
        public void take(Run run) {
            if (run.analyst.applyNewPassword()) {
                Ran ran = run.shell.runAs(run.analyst.login(), "topics list");
                Violation.unless(ran.status() == 0, "apply has not changed a password", ran.err());
                run.reached.add(getClass());
            }
        }
    }
}
