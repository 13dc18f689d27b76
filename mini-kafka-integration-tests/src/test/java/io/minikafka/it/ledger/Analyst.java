package io.minikafka.it.ledger;

import java.nio.file.Path;
import java.util.Map;

/** The one user who is no administrator. */
final class Analyst {
    static final String NAME = "analyst";

    private final Shell shell;
    private int attempts;
    private String password; // null until the user exists

    Analyst(Shell shell) {
        this.shell = shell;
    }

    /** Creates the user or changes the password. Returns whether {@code apply} has succeeded. */
    boolean applyNewPassword() {
        String next = "password-number-" + attempts++;
        Path file = shell.file("password", next);
        String yaml = "users: {" + NAME + ": {password: \"${file:" + file + "}\"}}";
        boolean succeeds = shell.succeeds("apply " + shell.file("setup.yaml", yaml) + " --yes");
        password = succeeds ? next : password;
        return succeeds;
    }

    /** Creates the user if necessary. */
    Map<String, String> login() {
        Violation.unless(password != null || applyNewPassword(), "a user cannot be created", NAME);
        return Map.of("user", NAME, "password", password);
    }
}
