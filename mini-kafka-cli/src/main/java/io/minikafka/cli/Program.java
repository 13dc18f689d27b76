package io.minikafka.cli;

import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.terminal.BrokenPipe;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.SoftwareVersion;
import io.minikafka.common.config.Nearest;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs a command line. Does not end the process, so that a test can run many. */
public final class Program {
    private static final int HELP_COLUMNS = 80;

    private final Streams streams;
    private final Commands commands;
    private final Failing failures = new Failing();

    public Program(Streams streams, JavaProgram self) {
        this.streams = streams;
        this.commands = new Commands(streams, self);
    }

    /** The program itself, without a command. */
    @Command(
            name = "mini-kafka",
            description = "Mini Kafka on the command line.",
            synopsisSubcommandLabel = "COMMAND",
            footer = {
                "",
                "COMMAND --help explains a command. Exit codes: 0 success, 1 failed, 2 wrong command line, 3 no broker,"
                        + " 4 no such topic, group, subject or config, 5 not confirmed, 6 apply --dry-run found differences.",
                "",
                "MINI_KAFKA_BOOTSTRAP is the address of the broker, by default 127.0.0.1:9092.",
                "MINI_KAFKA_CONTEXT names a cluster that mini-kafka context has saved.",
                "MINI_KAFKA_OPTS has more options for the virtual machine, such as -Xmx2g."
            })
    static final class Root {
        @Option(
                names = {"-h", "--help"},
                usageHelp = true,
                description = "Prints this help.")
        @SuppressWarnings("UnusedVariable") // picocli acts on it
        private boolean help;

        @Option(
                names = {"-V", "--version"},
                versionHelp = true,
                description = "Prints the version.")
        @SuppressWarnings("UnusedVariable") // picocli acts on it
        private boolean version;
    }

    /** Returns the exit status, one of {@link ExitCode}. */
    public int run(String... args) {
        if (!Commands.endsWithItsReader(args)) {
            streams.out().continueWithoutReader();
        }
        try {
            CommandLine root = args.length > 0 && Commands.NAMES.contains(args[0]) ? with(List.of(args[0])) : all();
            int status = args.length == 0 ? help(root) : root.execute(args);
            return flushed(root, status);
        } catch (OutOfMemoryError e) {
            streams.err().println("mini-kafka: not enough memory; MINI_KAFKA_OPTS=-Xmx2g allows 2 GB");
            return ExitCode.FAILED;
        }
    }

    /** A closed pipe leaves the status as it is, because its reader has seen enough. */
    private int flushed(CommandLine root, int status) {
        try {
            streams.out().flush();
            return status;
        } catch (BrokenPipe e) {
            return status;
        } catch (CliException e) {
            return say(root, e, false);
        }
    }

    /** With all commands, for the help, the completion script and the documentation. */
    public CommandLine all() {
        return with(Commands.NAMES);
    }

    private CommandLine with(List<String> names) {
        CommandLine root = new CommandLine(new Root());
        root.getCommandSpec().versionProvider(() -> new String[] {"mini-kafka " + SoftwareVersion.withCommit()});
        boolean needsAll = names.contains("completion");
        (needsAll ? Commands.NAMES : names).forEach(name -> commands.addTo(root, name));
        return root.setExpandAtFiles(false) // no argument files: a value may begin with @
                .setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF))
                .setUsageHelpWidth(HELP_COLUMNS)
                .setOut(helpWriter())
                .setErr(new PrintWriter(streams.err(), true, StandardCharsets.UTF_8))
                .setParameterExceptionHandler(failures)
                .setExecutionExceptionHandler(failures);
    }

    /**
     * Uses no lambdas for these interfaces. Picocli's classes have an old format, and lambdas would keep all of them out of
     * the class-data archive, which makes starts fast.
     */
    private final class Failing implements IParameterExceptionHandler, IExecutionExceptionHandler {
        @Override
        public int handleParseException(ParameterException e, String[] args) {
            return wrongUse(e);
        }

        @Override
        public int handleExecutionException(Exception e, CommandLine command, ParseResult parsed) {
            return failed(e, command);
        }
    }

    private PrintWriter helpWriter() {
        return new PrintWriter(new StringWriter()) {
            @Override
            public void write(String text, int offset, int length) {
                try {
                    streams.out().bytes(text.substring(offset, offset + length).getBytes(StandardCharsets.UTF_8));
                } catch (BrokenPipe | CliException e) {
                    setError(); // picocli would print a stack trace; the last flush fails again
                }
            }

            @Override
            public void println() {
                write("\n", 0, 1);
            }
        };
    }

    private static int help(CommandLine root) {
        root.usage(root.getOut());
        return ExitCode.OK;
    }

    private int wrongUse(ParameterException e) {
        CommandLine command = e.getCommandLine();
        String help = nameOf(command) + " --help shows the usage";
        if (e.getCause() instanceof CliException cause) {
            return say(command, cause, false);
        }
        if (e instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            String word = unmatched.getUnmatched().get(0);
            return say(command, unknown(command.getCommandSpec(), word, help), false);
        }
        if (!command.getSubcommands().isEmpty() && e.getMessage().contains("subcommand")) {
            String names = String.join(", ", command.getSubcommands().keySet());
            return say(command, CliException.usage("a command is missing", "one of " + names), false);
        }
        return say(command, CliException.usage(SafeText.of(reason(e)), help), false);
    }

    private static CliException unknown(CommandSpec spec, String word, String help) {
        if (word.startsWith("-")) {
            String option = word.contains("=") ? word.substring(0, word.indexOf('=')) : word;
            if (!spec.subcommands().isEmpty()) {
                return CliException.usage("there is no option " + option + " before the command", help);
            }
            List<String> options = spec.optionsMap().keySet().stream()
                    .filter(name -> name.startsWith("--")) // every other letter is similar to a letter
                    .toList();
            return CliException.usage("there is no option " + option, Nearest.hint(option, options, help));
        }
        if (!spec.subcommands().isEmpty()) {
            List<String> names = spec.subcommands().values().stream()
                    .filter(sub -> !sub.getCommandSpec().usageMessage().hidden())
                    .map(CommandLine::getCommandName)
                    .toList();
            return CliException.usage("there is no command " + word, Nearest.hint(word, names, help));
        }
        return CliException.usage("'" + word + "' is not expected here", help);
    }

    /** The first line of picocli's message, without the names of Java's types. */
    private static String reason(Exception e) {
        String message = String.valueOf(e.getMessage());
        return message.lines()
                .findFirst()
                .orElse(message)
                .replaceFirst("^Error: ", "")
                .replaceFirst(" is not an? (int|long)$", " is not a whole number");
    }

    private int failed(Exception e, CommandLine command) {
        if (e instanceof BrokenPipe) {
            return ExitCode.OK;
        }
        boolean verbose = command.getParseResult() != null
                && command.getCommandSpec().findOption("--verbose") != null
                && command.getParseResult().hasMatchedOption("--verbose");
        return say(command, Failures.of(e), verbose);
    }

    /** Prints the failure in one line, and with {@code --verbose} its stack trace. */
    private int say(CommandLine command, CliException failure, boolean verbose) {
        try {
            streams.out().flush();
        } catch (BrokenPipe | CliException e) {
            streams.out().discard(); // the command fails anyway, and reports its first failure
        }
        streams.note(nameOf(command) + ": " + failure.text());
        if (verbose) {
            failure.printStackTrace(streams.err());
        }
        streams.err().flush();
        return failure.exitCode();
    }

    private static String nameOf(CommandLine command) {
        return command.getCommandSpec().qualifiedName();
    }
}
