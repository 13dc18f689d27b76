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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

final class CliDocTest {
    private static final String FILE = "docs/reference/cli.md";

    private static final String HEAD = """
            # The command line

            <!-- Generated from the help of the commands; do not edit. internals/building.md says how to regenerate it. -->

            `./mini-kafka` runs every command. In a clone of the sources, it first builds what is missing. It also prepares the class-data
            archives that speed up later starts. `MINI_KAFKA_OPTS` passes options to the Java virtual machine.

            The option `--bootstrap-server` sets the address of the broker. Its default is the environment variable `MINI_KAFKA_BOOTSTRAP`, else
            the address of the selected [context](#context), else `127.0.0.1:9092`.

            `source <(./mini-kafka completion bash)` completes commands, options, and the names of topics, groups, subjects, mirrors and contexts
            in bash and zsh.

            Settings and configs in milliseconds also accept durations such as `500ms`, `90s`, `30m`, `2h` or `7d`, and those in bytes accept
            sizes such as `512KiB`, `10MB` or `1GiB`: `./mini-kafka configs set orders retention.ms=7d segment.bytes=64MiB`.

            ## Output

            Tables and sentences are meant for people, and may change. `--json` is meant for programs: it prints one JSON object on each line,
            for tools such as `jq`, `head` and `while read`. Later versions may add fields, but never rename them.

            An error is one line on standard error, which also suggests what to try next. `--verbose` adds the stack trace.

            On a terminal, control characters in records and names are escaped as `\\n`, `\\x1b` or `\\u202e`, so that the terminal does not
            interpret them. Keys and values that are not decoded are written unchanged to a pipe or file.

            ## Confirmation

            The following commands ask for confirmation. `--yes` skips the question, and `--dry-run` only shows the effect.

            | commands | in a script |
            |---|---|
            | `topics delete`, `topics trim`, `groups delete`, `groups reset-offsets`, `queues delete`, `queues reset`, `queues discard`, `schemas delete`, `mirror delete`, `users remove`, `transactions abort`, `cluster balance`, `cluster remove`, `cluster elect` | The command fails without one of the two options. |
            | `tokens remove`, `acls remove`, `context remove`, `configs unset`, `quotas unset`, `mirror promote --force`, `broker accept-loss`, `broker restore --accept-loss` | The command proceeds. It asks only if standard input and standard error are terminals. |

            On a terminal, `queues work` also asks before it creates a group or adds a topic to a queue, unless `--create` or `--yes` is given.
            `login` asks before it trusts an unknown certificate, unless `--yes` is given.

            ## Decoded records

            `consume` prints a key or value as JSON if it refers to a schema in the registry and can be decoded completely. `--raw` prints the
            stored bytes instead. To copy records, use `consume --json | produce --json`, because raw bytes may contain line feeds.

            Many binary numbers look like a schema id followed by a simple value. If the output is a pipe, a value that is not an object or an
            array is therefore decoded only if its schema belongs to the subject `TOPIC-key` or `TOPIC-value`.

            `--value-as` and `--key-as` decode numbers, UUIDs and other binary data. Data that cannot be decoded is printed unchanged. The
            command warns once if the schema of such data is known, or if the data has the wrong length.

            With `--json`, the fields `key` and `value` always contain the stored bytes. The decoded data is in `keyAsJson` and `valueAsJson`,
            and the schema ids are in `keySchemaId` and `valueSchemaId`. `produce --json` writes the stored bytes. With `--schema`, it encodes
            `valueAsJson` instead, so that your edits of that field take effect, unless `value` is null or is itself a JSON object or array.
            `--key-schema` does the same for keys.

            ## Files and standard input

            The commands, the clients and the broker read records, JSON, schemas, settings, certificates, passwords and tokens in the same way.
            They skip a byte-order mark, and decode UTF-16 or UTF-32 that begins with one. UTF-16 without a byte-order mark, gzip and ZIP are
            rejected with an error that names the format. CRLF and a lone CR both end a line.

            `produce` makes one exception: it keeps a lone CR as part of the record, because progress logs and HL7 messages contain them. A CR
            ends a line only if the input has no line feed at all. Such an input is limited to 64 MiB, is written only after it has ended, and
            causes a warning.

            | input | blank lines | a line that is not UTF-8 | limit |
            |---|---|---|---|
            | `produce` | become empty records | kept, with one warning | 64 MiB per line |
            | `produce -k` | skipped | kept, with one warning | 64 MiB per line |
            | `produce --json` | skipped | rejected | per record: 64 MiB, 1,000 levels, 2,000,000 names, values and brackets |
            | [`produce --schema`](schema-formats.md#writing-records-from-files) | skipped | rejected | 64 MiB per line and per record |
            | `produce --tombstone` | skipped | kept, with one warning | 64 MiB per line |
            | `produce --whole` | kept | kept | 64 MiB |
            | `schemas add` | kept in `.proto` | rejected | 1 MiB |
            | `schemas import` | skipped | rejected | 128 MiB |
            | settings, PEM | skipped | read as Windows-1252, which includes the characters of ISO 8859-1 | 16 MiB |
            | passwords, tokens, `${file:…}`, `rpc METHOD -` | skipped before and after the text | rejected | 16 MiB |

            `produce --raw` keeps all bytes: only a line feed ends a line, and nothing is decoded. In `-k` and in `consume --separator`, `\\t`
            means a tab, and `\\\\t` means a backslash followed by the letter t.

            `produce --json` reads the output of `consume --json`: objects that each begin on a new line, or an array of objects. It writes the
            fields `value`, `key`, `headers` and `timestamp`. It skips `topic`, `partition`, `offset` and the decoded fields,
            [unless it is told to encode those](#decoded-records). A key or value is a string, null, `{"base64":"…"}` for bytes, or any other
            object or array, which is written as JSON without white space. An unknown field is an error if it looks like a misspelling of a
            missing field, such as `Key` or `vaule`. Any other unknown field, such as `keys` or `time`, causes a warning and is not written.

            `produce` reads a file twice, and writes only if all records pass its checks. This applies to `-F FILE` and, except on Windows, to
            `< FILE`. It checks the syntax of each record, and its size against `max.request.size`. If the user has the permission
            DESCRIBE_CONFIGS on the topic, it also checks the topic's limits for sizes and timestamps, and that each record for a compacted topic
            has a key. Input from a pipe or a terminal is written as it arrives. If a write fails, the error says which lines were not acknowledged.

            An unknown setting in the file of `--command-config` causes a warning. It is an error if it looks like a misspelling of an important
            setting that the file lacks: `user`, `password`, `acks`, `enable.idempotence`, `transactional.id`, `isolation.level`,
            `partitioner.class`, or one that begins with `security.`, `ssl.` or `sasl.`. A line such as `tls=on` is also an error, unless the
            file sets `security.protocol`.

            ## Exit codes

            | exit code | meaning |
            |---|---|
            | 0 | The command succeeded, the reader of its pipe has exited (`\\| head`), or Ctrl-C has stopped `consume --follow` or `queues work`. |
            | 1 | The broker rejected the request, the command failed, `doctor` found a problem, or `demo` lost an event. |
            | 2 | The command line is invalid, or a confirmation is needed and there is no terminal. Nothing was changed. |
            | 3 | No broker can be reached. |
            | 4 | The topic, group, queue, subject, version, mirror, context, config or method does not exist. |
            | 5 | The user did not confirm. Nothing was changed. |
            | 130 | Ctrl-C has interrupted the command. |

            `broker` and `dump-log` run the broker's program, which has its own exit codes.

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
        List<CommandSpec> destroying = subcommands()
                .filter(command ->
                        command.name().matches("delete|remove|trim|reset.*|abort|discard|purge|unset|elect|promote"))
                .toList();

        assertThat(destroying)
                .isNotEmpty()
                .allSatisfy(command -> assertThat(command.optionsMap())
                        .as(command.qualifiedName())
                        .containsKeys("--yes", "--dry-run"));
    }

    @Test
    void theTableOfConfirmationsNamesEachCommandThatHasYes() {
        String table = HEAD.substring(HEAD.indexOf("## Confirmation"), HEAD.indexOf("## Decoded records"));

        assertThat(subcommands().filter(command -> command.optionsMap().containsKey("--yes")))
                .isNotEmpty()
                .allSatisfy(command ->
                        assertThat(table).contains(command.qualifiedName().replace("mini-kafka ", "`")));
    }

    private static Stream<CommandSpec> subcommands() {
        return root().getSubcommands().values().stream()
                .flatMap(group -> group.getSubcommands().values().stream())
                .map(CommandLine::getCommandSpec);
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
