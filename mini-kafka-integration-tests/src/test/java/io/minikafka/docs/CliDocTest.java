package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.config.CommandLineOptions;
import io.minikafka.cli.Program;
import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

final class CliDocTest {
    private static final String FILE = "docs/reference/cli.md";

    @Test
    void theIndexNamesEachCommandAndSubcommand() throws IOException {
        String index = visible(root().getCommandSpec()).map(CliDocTest::line).collect(Collectors.joining());

        Papers.assertGeneratedPart(FILE, index);
    }

    @Test
    void eachCommandHasHelp() {
        List<String> forwarding = List.of("bench", "broker", "dump-log", "verify"); // other programs answer for them

        assertThat(Stream.concat(visible(root().getCommandSpec()), subcommands()))
                .filteredOn(command -> !command.optionsMap().containsKey("--help"))
                .extracting(CommandSpec::name)
                .containsExactlyInAnyOrderElementsOf(forwarding);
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
    void theTableOfConfirmationsNamesEachCommandThatHasYes() throws IOException {
        String page = Papers.read(FILE);
        String table = page.substring(page.indexOf("## Confirmation"), page.indexOf("## Decoded records"));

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

    private static Stream<CommandSpec> visible(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden());
    }

    private static String line(CommandSpec command) {
        String summary = command.usageMessage().description()[0].split("(?<=\\.) ", 2)[0];
        Stream<String> names = command.name().equals("broker")
                ? toolsOfTheBroker()
                : visible(command).map(CommandSpec::name);
        String subcommands = names.map(name -> "`" + name + "`").collect(Collectors.joining(", "));
        return "- `" + command.name() + "`: " + summary
                + (subcommands.isEmpty() ? "" : " Subcommands: " + subcommands + ".") + "\n";
    }

    /** They belong to the broker's program, whose help lists them. */
    private static Stream<String> toolsOfTheBroker() {
        String help = CommandLineOptions.parse(new String[] {"--help"}).answer().orElseThrow();
        return Pattern.compile("(?m)^  ([a-z-]+)  +")
                .matcher(help.substring(help.indexOf("Subcommands")))
                .results()
                .map(tool -> tool.group(1));
    }
}
