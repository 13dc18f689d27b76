package io.minikafka.cli.records;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.failure.CliException;
import io.minikafka.producer.ProducerRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * What {@code produce} makes of an input, without a broker.
 *
 * @param said its warnings, and then its refusal with the advice
 */
record TriedImport(List<ProducerRecord<byte[], byte[]>> records, String said, boolean isRefused) {
    static TriedImport ofFile(Path folder, String text, List<String> options) throws IOException {
        return of(ProduceInput.open(Files.writeString(folder.resolve("input"), text)), options);
    }

    static TriedImport ofPipe(String text, List<String> options) throws IOException {
        return of(ProduceInput.standard(new ByteArrayInputStream(text.getBytes(UTF_8))), options);
    }

    private static TriedImport of(ProduceInput input, List<String> options) throws IOException {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Optional<Runnable> consent = options.contains("--yes") ? Optional.of(() -> {}) : Optional.empty();
        String[] ofFormat = options.stream()
                .filter(word -> !word.equals("--yes") && !word.equals("--json"))
                .toArray(String[]::new);
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (input) {
            InputFormat.Reader reader = CommandLine.populateCommand(new InputFormat(), ofFormat)
                    .reader(
                            new RecordTemplate("t", null, null, List.of()),
                            options.contains("--json"),
                            new InputWarnings(new PrintStream(err, true, UTF_8), "produce", consent));
            if (input.isRegularFile()) {
                readAll(input.records(reader), new ArrayList<>());
                input.rewind();
            }
            readAll(input.records(reader), records);
            return new TriedImport(records, err.toString(UTF_8), false);
        } catch (CliException e) {
            return new TriedImport(records, err.toString(UTF_8) + e.getMessage() + "; " + e.next(), true);
        }
    }

    private static void readAll(RecordSource source, List<ProducerRecord<byte[], byte[]>> into) throws IOException {
        for (var next = source.next(); next.isPresent(); next = source.next()) {
            into.add(next.get());
        }
    }

    /** Runs a command as a user would paste it. Returns its output and its errors. */
    static String shell(Path folder, String command) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        shell.getOutputStream().close();
        return new String(shell.getInputStream().readAllBytes(), UTF_8);
    }

    /** The first part of what was said that has this form. */
    String advice(String regex) {
        Matcher found = Pattern.compile(regex).matcher(said);
        assertThat(found.find()).as("%s in: %s", regex, said).isTrue();
        return found.group();
    }

    String values() {
        assertThat(isRefused).as(said).isFalse();
        return records.stream().map(one -> new String(one.value(), UTF_8)).collect(Collectors.joining());
    }

    /** Key, value, headers and timestamp of each record, with one character for each byte. */
    String described() {
        assertThat(isRefused).as(said).isFalse();
        return records.stream()
                .map(one -> shown(one.key()) + " " + shown(one.value()) + " "
                        + one.headers().toList().stream()
                                .map(header -> header.key() + "=" + shown(header.value()))
                                .toList()
                        + (one.timestamp() == null ? "" : " " + one.timestamp()))
                .collect(Collectors.joining(" ~ "));
    }

    private static String shown(byte[] bytes) {
        return bytes == null ? "-" : new String(bytes, ISO_8859_1);
    }
}
