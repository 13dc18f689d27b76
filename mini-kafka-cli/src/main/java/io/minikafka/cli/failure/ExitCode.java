package io.minikafka.cli.failure;

/** The exit codes of all commands. docs/reference/cli.md documents them, so their meaning must not change. */
public final class ExitCode {
    /** Success. Also if the reader of standard output has gone, or if Ctrl-C has ended a command with --follow. */
    public static final int OK = 0;
    /** The broker has refused the request, the command has failed, or {@code doctor} has found a problem. */
    public static final int FAILED = 1;
    /** The command line is wrong; nothing was done. */
    public static final int USAGE = 2;
    /** No broker can be reached. */
    public static final int UNREACHABLE = 3;
    /** The topic, group or config does not exist. */
    public static final int NOT_FOUND = 4;
    /** The user has not confirmed; nothing was changed. */
    public static final int DECLINED = 5;
    /** {@code apply --dry-run} has found differences. */
    public static final int DRIFT = 6;
    /** Ctrl-C has ended the command early. Shells use the same number. */
    public static final int INTERRUPTED = 130;

    private ExitCode() {}
}
