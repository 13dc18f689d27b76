package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.Program;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

final class CliDocTest {
    private static final String FILE = "docs/reference/cli.md";

    private static final String HEAD = """
            # The command line

            This file is generated from the help of the commands. A test fails if it differs. Do not edit it. To generate it again:

                mvn -B -pl mini-kafka-integration-tests -am test -Dtest=CliDocTest \\
                    -Dsurefire.failIfNoSpecifiedTests=false -Dminikafka.writeDocs=true

            `./mini-kafka` builds what is missing, prepares fast starts for this Java, and runs a command. The option
            `--bootstrap-server` sets the address of the broker. Its default is `MINI_KAFKA_BOOTSTRAP` in the environment, else that of a
            [context](#context), else `127.0.0.1:9092`. `MINI_KAFKA_OPTS` may have options for the Java virtual machine.

            `source <(./mini-kafka completion bash)` completes commands, options, and the names of topics, groups, subjects, mirrors and contexts in bash and zsh.

            Settings and configs in milliseconds also take durations such as `500ms`, `90s`, `30m`, `2h` or `7d`, and those in bytes take
            sizes such as `512KiB`, `10MB` or `1GiB`: `./mini-kafka configs set orders retention.ms=7d segment.bytes=64MiB`.

            ## Output

            Tables and sentences are for people and may change. `--json` is for programs: it prints one JSON object on each line,
            for tools such as `jq`, `head` and `while read`. Later versions may add fields, but never rename them.

            An error is one line on standard error, with the next thing to try. `--verbose` adds its stack trace.

            On a terminal, control characters in records and names are shown as `\\n`, `\\x1b` or `\\u202e`, so they cannot do any
            harm. Keys and values that are not decoded are written unchanged to a pipe or file.

            `topics delete`, `topics trim`, `groups delete`, `groups reset-offsets`, `queues delete`, `queues reset`, `queues discard`, `schemas delete`, `mirror delete` and `users remove` ask for confirmation.
            `--yes` does not ask, and `--dry-run` only shows the effect. A script has to use one of them.
            `tokens remove`, `acls remove`, `context remove`, `configs unset`, `quotas unset` and `broker accept-loss` have both options, too, but ask only if standard input and standard error are terminals.

            ## Decoded records

            `consume` prints a key or value as JSON if it names a schema of the registry and decodes to its last byte. `--raw` prints the bytes. To copy records, use `consume --json | produce --json`, since bytes may contain line feeds.
            Into a pipe, a value that is no object or array is decoded only if its schema belongs to `TOPIC-key` or `TOPIC-value`, since many numbers look like such a value.
            `--value-as` and `--key-as` read numbers, UUIDs and other bytes. What does not decode is printed as it is, with one warning if its schema is known or its length is wrong.

            With `--json`, `key` and `value` are always the stored bytes. What is decoded is beside them, in `keyAsJson` and `valueAsJson`, and the ids of its schemas in `keySchemaId` and `valueSchemaId`. `produce --json` writes the stored bytes. With `--schema` it encodes `valueAsJson`, so that edits there count, unless `value` is null or itself JSON (an object or an array). `--key-schema` does the same for keys.

            ## Files and standard input

            Records, JSON, schemas, settings, certificates, passwords and tokens are read in the same way, by the commands, the clients and the broker. A byte-order mark is skipped,
            and UTF-16 or UTF-32 that has one is decoded. CRLF ends a line, and so does a lone CR, except in the lines of `produce`. UTF-16 without a mark, gzip and ZIP are refused by name.

            In the lines of `produce`, a lone CR is part of the record, as in progress logs and HL7 messages. It ends a line only if the input has no line feed at all. Such
            an input may have 64 MiB, is written when it has ended, and gets a warning.

            | input | blank lines | a line that is not UTF-8 | limit |
            |---|---|---|---|
            | `produce` | empty records | stays as it is, with one warning | 64 MiB a line |
            | `produce -k` | skipped | stays as it is, with one warning | 64 MiB a line |
            | `produce --json` | skipped | refused | a record: 64 MiB, 1,000 levels, 2,000,000 names, values and brackets |
            | [`produce --schema`](schemas.md#writing-records-from-files) | skipped | refused | 64 MiB a line, and a record |
            | `produce --tombstone` | skipped | stays as it is, with one warning | 64 MiB a line |
            | `produce --whole` | kept, like all bytes | stays as it is | 64 MiB |
            | `schemas add` | kept in `.proto` | refused | 1 MiB |
            | `schemas import` | skipped | refused | 128 MiB |
            | settings, PEM | skipped | read as Windows-1252, which has the characters of ISO 8859-1 | 16 MiB |
            | passwords, tokens, `${file:…}`, `rpc METHOD -` | skipped around the text | refused | 16 MiB |

            `produce --raw` keeps the bytes as they are: only a line feed ends a line, and nothing is decoded. In `-k` and in `consume --separator`, `\\t` is a tab, and `\\\\t` is those two characters.

            `produce --json` reads what `consume --json` writes: objects, each beginning on a line of its own, or an array of them. The fields are `value`, `key`, `headers` and `timestamp`;
            `topic`, `partition`, `offset` and what `consume` has decoded are skipped ([unless it is encoded again](#decoded-records)). A key or value is text, null, `{"base64":"…"}` for bytes, or another object or an array, which is written as JSON without white space.
            An unknown field is an error if it is a misspelling of one that is missing, such as `Key` or `vaule`. Any other, such as `keys` or `time`, gets a warning, and is not written.

            `produce` reads a file twice, and writes only if all records pass its checks. That holds for `-F FILE`, and except on Windows for `< FILE`. It checks the form of each
            record and its size against `max.request.size`. If the user has the permission DESCRIBE_CONFIGS on the topic, it also checks the topic's limits for sizes and timestamps,
            and that each record for a compacted topic has a key. A pipe or a terminal is written as it comes. If a write fails, the error says which lines were not acknowledged.

            In the file of `--command-config`, an unknown name gets a warning. It is an error if it is a misspelling of a setting that the file lacks, and that setting is `user`,
            `password`, `acks`, `enable.idempotence`, `transactional.id`, `isolation.level` or `partitioner.class`, or begins with `security.`, `ssl.` or `sasl.`. A line such as `tls=on`
            is an error, too, unless the file has `security.protocol`.

            ## Exit codes

            | exit code | meaning |
            |---|---|
            | 0 | Success. Also if the reader of a pipe has gone (`\\| head`), or if Ctrl-C has ended `consume --follow` or `queues work` |
            | 1 | The broker has refused the request, or the command has failed. `doctor` has found a problem. `demo` has lost an event |
            | 2 | The command line is wrong, or nobody can be asked. Nothing was changed |
            | 3 | No broker can be reached |
            | 4 | The topic, group, queue, subject, version, mirror, context, config or method does not exist |
            | 5 | The user has not confirmed. Nothing was changed |
            | 130 | Ctrl-C has ended the command early |

            `broker` and `dump-log` have the exit codes of the broker's program.

            ## Options of all commands that connect to a broker

            """;

    @Test
    void theFileSaysWhatTheHelpSays() throws IOException {
        CommandLine common = new CommandLine(new CommonOptions());
        StringBuilder text = new StringBuilder(HEAD);
        appendLines(common.getHelp().optionList(), text);

        root().getSubcommands()
                .values()
                .forEach(command -> append(command, common.getCommandSpec().options(), "##", text));

        if (Boolean.getBoolean("minikafka.writeDocs")) {
            Files.writeString(Papers.file(FILE), text);
        }
        assertThat(Papers.read(FILE)).isEqualTo(text.toString());
    }

    @Test
    void eachCommandThatDestroysSomethingHasYesAndDryRun() {
        List<CommandSpec> destroying = root().getSubcommands().values().stream()
                .flatMap(group -> group.getSubcommands().values().stream())
                .map(CommandLine::getCommandSpec)
                .filter(command ->
                        command.name().matches("delete|remove|trim|reset.*|abort|discard|purge|unset|elect|promote"))
                .toList();

        assertThat(destroying)
                .isNotEmpty()
                .allSatisfy(command -> assertThat(command.optionsMap())
                        .as(command.qualifiedName())
                        .containsKeys("--yes", "--dry-run"));
    }

    private static CommandLine root() {
        Streams streams = new Streams(
                InputStream.nullInputStream(),
                new Output(OutputStream.nullOutputStream(), false),
                System.err,
                Terminals.NONE,
                new Interrupts());
        return new Program(streams, new JavaProgram(Path.of("java"), "mini-kafka-cli.jar")).all();
    }

    /** @param common options that are not shown again */
    private static void append(CommandLine command, List<OptionSpec> common, String level, StringBuilder text) {
        if (command.getCommandSpec().usageMessage().hidden()) {
            return;
        }
        String name = command.getCommandSpec().qualifiedName().replaceFirst("^mini-kafka ", "");
        text.append("\n").append(level).append(" ").append(name).append("\n\n");
        if (command.getCommandSpec().findOption("--context") != null) {
            common.forEach(option -> hide(command.getCommandSpec(), option.longestName()));
        }
        appendLines(command.getUsageMessage(), text);
        command.getSubcommands().values().forEach(sub -> append(sub, common, level + "#", text));
    }

    private static void hide(CommandSpec command, String name) {
        OptionSpec shown = command.findOption(name);
        command.remove(shown);
        command.addOption(OptionSpec.builder(shown).hidden(true).build());
    }

    private static void appendLines(String help, StringBuilder text) {
        help.lines()
                .forEach(
                        line -> text.append(line.isBlank() ? "" : "    " + line).append("\n"));
    }
}
