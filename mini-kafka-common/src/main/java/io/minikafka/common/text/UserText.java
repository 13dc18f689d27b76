package io.minikafka.common.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * Reads a user's whole text, in the forms that {@link TextInput} takes. The message of each exception names the input and the cause,
 * and never shows the text, which may be a secret. A missing file gives a {@link NoSuchFileException}.
 */
public final class UserText {
    /** The length of the longest input. */
    public static final int MAX_BYTES = 16 << 20;

    /** In a line that is no comment: an odd number of backslashes, and a {@code u} without four hexadecimal digits. */
    private static final Pattern WRONG_ESCAPE =
            Pattern.compile("^(?!\\s*[#!]).*?(?<!\\\\)(?:\\\\\\\\)*+\\\\u(?!\\p{XDigit}{4})", Pattern.DOTALL);

    private UserText() {}

    /** Returns the text of a file, with line feeds as line ends. */
    public static String read(Path file) throws IOException {
        return decode(file.toString(), readBytes(file));
    }

    /**
     * Returns the text up to the end of a stream, which stays open.
     *
     * @param name what messages call the input, such as "standard input"
     */
    public static String read(String name, InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        requireLimit(name, bytes.length);
        return decode(name, bytes);
    }

    /** Returns the one value that a file holds, such as a password: its text without the blank lines and line ends around it. */
    public static String readValue(Path file) throws IOException {
        String text = read(file);
        if (text.isBlank()) {
            return "";
        }
        int start = text.lastIndexOf('\n', text.length() - text.stripLeading().length()) + 1;
        int end = text.indexOf('\n', text.stripTrailing().length());
        return text.substring(start, end < 0 ? text.length() : end);
    }

    /** Returns the first line that is not blank, and waits for no more. The stream stays open, but more may have been read of it. */
    public static Optional<String> readFirstLine(String name, InputStream in) throws IOException {
        InputStream text = new TextInput(name, in);
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = text.read(), count = 0; next >= 0; next = text.read()) {
            requireLimit(name, ++count);
            if (next != '\n' && next != '\r') {
                line.write(next);
            } else if (line.toString(UTF_8).isBlank()) {
                line.reset();
            } else {
                break;
            }
        }
        return Optional.of(line.toString(UTF_8)).filter(found -> !found.isBlank());
    }

    /** Reads a file in the format of {@link Properties}. Only its comments may have bytes that cannot be decoded. */
    public static Properties readSettings(Path file) throws IOException {
        return parseSettings(file.toString(), decodeLeniently(file.toString(), readBytes(file)));
    }

    /** Parses the text of such a file. */
    public static Properties parseSettings(String name, String text) throws IOException {
        Properties settings = new Properties();
        try {
            settings.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            String[] lines = text.split("\n", -1);
            int line = 1;
            while (line < lines.length && !WRONG_ESCAPE.matcher(lines[line - 1]).lookingAt()) {
                line++;
            }
            throw new TextException(
                    name + " has \\u without four hexadecimal digits in line " + line
                            + "; in a path, write / or \\\\ for each backslash",
                    e);
        }
        for (String key : settings.stringPropertyNames()) {
            if (!isDecoded(key + settings.getProperty(key))) {
                throw new TextException(name + " is not UTF-8" + (isDecoded(key) ? " in the value of " + key : "")
                        + "; save it as UTF-8");
            }
        }
        return settings;
    }

    /** Returns the bytes of a file as they are, for a file that may be text or not. */
    public static byte[] readBytes(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (NoSuchFileException e) {
            throw new NoSuchFileException(file.toString(), null, "no such file" + backslashHint(file));
        } catch (AccessDeniedException e) {
            throw new IOException(file + " cannot be read: this user has no permission", e);
        } catch (IOException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage(), e);
        }
        requireLimit(file.toString(), bytes.length);
        return bytes;
    }

    /** The end of the message for a missing file. It is empty unless the path has a drive that no separator follows. */
    public static String backslashHint(Path file) {
        return file.toString().matches("(?s)[A-Za-z]:[^\\\\/].*")
                ? "; in a settings file, write / or \\\\ for each backslash"
                : "";
    }

    /** Returns the text of bytes that have been read already, with line feeds as line ends. */
    public static String decode(String name, byte[] bytes) throws IOException {
        return whole(new TextInput(name, new ByteArrayInputStream(bytes)));
    }

    /** As {@link #decode}, but with {@link TextInput#UNDECODABLE} instead of a failure. */
    public static String decodeLeniently(String name, byte[] bytes) throws IOException {
        return whole(TextInput.lenient(name, new ByteArrayInputStream(bytes), UTF_8));
    }

    /** Whether the bytes are UTF-8 without a zero, which no text has. */
    public static boolean isUtf8Text(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        return text.indexOf('\0') < 0 && (text.indexOf('\uFFFD') < 0 || Arrays.equals(text.getBytes(UTF_8), bytes));
    }

    private static boolean isDecoded(String text) {
        return text.indexOf('\0') < 0 && text.indexOf(TextInput.UNDECODABLE) < 0;
    }

    private static String whole(TextInput text) throws IOException {
        return new String(text.readAllBytes(), UTF_8).replace("\r\n", "\n").replace('\r', '\n');
    }

    private static void requireLimit(String name, int bytes) throws TextException {
        if (bytes > MAX_BYTES) {
            throw new TextException(name + " is too long; allowed: " + MAX_BYTES + " bytes");
        }
    }
}
