package io.minikafka.broker.config;

import io.minikafka.broker.config.GivenSettings.Value;
import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Reads the settings files of a broker, and notices paths of Windows whose backslashes were taken for escapes. */
final class SettingsFiles {
    private static final String NAME_OF_PATH = ".*\\.(dirs?|location|file|url)";

    /** Two backslashes, one after a drive, or one that begins no escape which a path needs. */
    private static final String SEPARATOR = "\\\\\\\\|(?<=\\b[A-Za-z]:)\\\\|\\\\(?![\\s:=#!/]|u\\p{XDigit}{4}|$)";

    private final List<String> problems;
    private final List<Value> misread = new ArrayList<>();
    private final Map<String, List<String>> linesOfFiles = new HashMap<>();

    /** @param problems gets a line for each file that cannot be read */
    SettingsFiles(List<String> problems) {
        this.problems = problems;
    }

    List<Value> read(Path file) {
        try {
            String text = UserText.decodeLeniently(file.toString(), UserText.readBytes(file));
            Properties read = UserText.parseSettings(file.toString(), text);
            linesOfFiles.put(file.toString(), text.lines().map(String::strip).toList());
            List<Value> values = read.stringPropertyNames().stream()
                    .sorted()
                    .map(name -> new Value(name, read.getProperty(name), ConfigSource.FILE, file.toString()))
                    .toList();
            if (text.indexOf('\\') >= 0) {
                noteMisread(values, UserText.parseSettings(file.toString(), text.replaceAll(SEPARATOR, "\\\\\\\\")));
            }
            return values;
        } catch (NoSuchFileException e) {
            problems.add("the file of settings " + file + " does not exist");
        } catch (IOException e) {
            problems.add(e.getMessage());
        }
        return List.of();
    }

    private void noteMisread(List<Value> values, Properties withBackslashes) {
        for (Value value : values) {
            if (value.name().matches(NAME_OF_PATH)
                    && !value.text().equals(withBackslashes.getProperty(value.name(), value.text()))) {
                misread.add(value);
            }
        }
    }

    /** The origin of a value, and in a file the last line with its name, because that line counts. */
    String placeOf(Value value) {
        List<String> lines = linesOfFiles.getOrDefault(value.origin(), List.of());
        for (int number = lines.size(); number > 0; number--) {
            String line = lines.get(number - 1) + "\n";
            if (line.startsWith(value.name())
                    && "=: \t".indexOf(line.charAt(value.name().length())) >= 0) {
                return "line " + number + " of " + Path.of(value.origin()).toAbsolutePath();
            }
        }
        return value.origin();
    }

    /** The value may have got another name since it was read. */
    boolean hasLostBackslashes(Value value) {
        return misread.stream()
                .anyMatch(path ->
                        path.text().equals(value.text()) && path.origin().equals(value.origin()));
    }
}
