package io.minikafka.cli.queues;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;

/** The standard output that a worker shares with the programs of its jobs. */
final class SharedOutput {
    /** Java learns of a closed pipe only by writing to it. Bash can ask: the writing end counts as readable when no reader is left. */
    private static final String QUESTION = "[ -p /dev/stdout ] && read -t 0 <&1";

    private SharedOutput() {}

    /** Whether it is a pipe whose reader has exited. False without Bash 4 or newer. */
    static boolean hasLostItsReader() throws InterruptedException {
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", QUESTION)
                .redirectOutput(Redirect.INHERIT)
                .redirectError(Redirect.DISCARD);
        bash.environment().clear(); // BASH_ENV would run a script first
        try {
            return bash.start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
