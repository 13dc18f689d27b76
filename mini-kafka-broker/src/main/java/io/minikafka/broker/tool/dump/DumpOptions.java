package io.minikafka.broker.tool.dump;

import io.minikafka.common.config.ConfigException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The options of the command line.
 *
 * @param from the offset of the first record to show
 * @param limit the maximum number of records to show, or of batches with {@code --batches-only}
 * @param answer a text to print instead of a dump, such as the help
 */
record DumpOptions(
        List<Path> paths, long from, long limit, boolean batchesOnly, boolean problemsOnly, Optional<String> answer) {
    private static final String FROM = "--from";
    private static final String LIMIT = "--limit";
    private static final String BATCHES_ONLY = "--batches-only";
    private static final String CHECK = "--check";
    private static final String HELP = "--help";

    /**
     * Parses the arguments after {@code dump-log}.
     *
     * @throws ConfigException if an argument is unknown or missing; the message names it
     */
    static DumpOptions parse(String[] args) {
        CommandLine commandLine = new CommandLine(spec());
        CommandLine.ParseResult parsed;
        try {
            parsed = commandLine.parseArgs(args);
        } catch (CommandLine.ParameterException e) {
            throw new ConfigException(e.getMessage(), e);
        }
        Optional<String> answer =
                parsed.hasMatchedOption(HELP) ? Optional.of(commandLine.getUsageMessage()) : Optional.empty();
        List<Path> paths = parsed.matchedPositionalValue(0, List.<Path>of());
        if (paths.isEmpty() && answer.isEmpty()) {
            throw new ConfigException("no FILE or DIR is given");
        }
        return new DumpOptions(
                List.copyOf(paths),
                atLeast(FROM, 0, parsed.matchedOptionValue(FROM, 0L)),
                atLeast(LIMIT, 1, parsed.matchedOptionValue(LIMIT, Long.MAX_VALUE)),
                parsed.hasMatchedOption(BATCHES_ONLY),
                parsed.hasMatchedOption(CHECK),
                answer);
    }

    private static long atLeast(String option, long least, long value) {
        if (value < least) {
            throw new ConfigException(option + " is " + value + "; allowed: at least " + least);
        }
        return value;
    }

    private static CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("dump-log");
        spec.usageMessage()
                .customSynopsis("dump-log [OPTIONS] FILE|DIR...")
                .description(
                        "Prints and checks the contents of log files, as one JSON object per line.",
                        "It only reads, takes no lock, and may be used while the broker is running.")
                .footer(
                        "",
                        "Lines have a \"type\": batch, record, indexEntry, timeIndexEntry, producer,",
                        "leaderEpoch, checkpoint, journalEntry; and problem, with \"file\",",
                        "\"position\" and \"problem\", for whatever is wrong.",
                        "",
                        "Exit codes: 0 no problem, 1 a problem was found, 2 invalid command line.");
        spec.addPositional(PositionalParamSpec.builder()
                .paramLabel("FILE|DIR")
                .arity("0..*")
                .index("0..*")
                .type(List.class)
                .auxiliaryTypes(Path.class)
                .description(
                        "A .log, .index, .timeindex, .snapshot, .journal or -checkpoint file, the directory of a partition"
                                + " or of the journal, or the data directory of a broker.")
                .build());
        spec.addOption(option(FROM, "OFFSET", "Shows records from this offset on."));
        spec.addOption(option(
                LIMIT,
                "N",
                "Stops after N records, or after N batches with " + BATCHES_ONLY
                        + ". Shows at most N entries of the journal."));
        spec.addOption(flag(BATCHES_ONLY, "Shows batches and leaves out their records."));
        spec.addOption(flag(CHECK, "Shows only problems."));
        spec.addOption(
                OptionSpec.builder("-h", HELP).description("Prints this help.").build());
        return spec;
    }

    private static OptionSpec option(String name, String label, String description) {
        return OptionSpec.builder(name)
                .paramLabel(label)
                .type(Long.class)
                .description(description)
                .build();
    }

    private static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name).description(description).build();
    }
}
