package io.minikafka.it.ledger;

/** The product has broken a rule of the model. */
final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    /** The same for all sequences that fail in the same way. */
    final String rule;

    Violation(String rule, Object detail) {
        super(rule + ": " + detail);
        this.rule = rule;
    }

    Violation(Throwable unexpected) {
        this("a step has failed with " + unexpected.getClass().getSimpleName(), unexpected.getMessage());
        initCause(unexpected);
    }

    static void unless(boolean holds, String rule, Object detail) {
        if (!holds) {
            throw new Violation(rule, detail);
        }
    }
}
