package io.minikafka.common.text;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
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
        return decode(name, limited(name, in.readNBytes(MAX_BYTES + 1)));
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
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        boolean hasText = false;
        int next = text.read();
        while (next >= 0 && !(hasText && next == '\n') && read.size() <= MAX_BYTES) {
            hasText |= next != '\n' && next != ' ' && next != '\t';
            read.write(next);
            next = text.read();
        }
        String lines = decode(name, limited(name, read.toByteArray()));
        return hasText ? Optional.of(lines.substring(lines.lastIndexOf('\n') + 1)) : Optional.empty();
    }

    /** Reads a file in the format of {@link Properties}, in the encodings of {@link #decodeLeniently}. */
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
        return limited(file.toString(), bytes);
    }

    /** The end of the message for a missing file. It is empty unless the path has a drive that no separator follows. */
    public static String backslashHint(Path file) {
        return file.toString().matches("(?s)[A-Za-z]:[^\\\\/].*")
                ? "; in a settings file, write / or \\\\ for each backslash"
                : "";
    }

    /** Returns the text of bytes that have been read already. */
    public static String decode(String name, byte[] bytes) throws IOException {
        String[] lines = lines(name, bytes);
        for (int i = 0; i < lines.length; i++) {
            Optional<String> line = utf8(lines[i].getBytes(StandardCharsets.ISO_8859_1));
            if (line.isEmpty()) {
                throw new TextException(name + " is not UTF-8 in line " + (i + 1) + "; save it as UTF-8");
            }
            lines[i] = line.get();
        }
        return String.join("\n", lines);
    }

    /**
     * As {@link #decode}, but a line that is not UTF-8 is read as ISO 8859-1, as Java reads properties, with the characters that
     * Windows-1252 adds to it.
     */
    public static String decodeLeniently(String name, byte[] bytes) throws IOException {
        String[] lines = lines(name, bytes);
        for (int i = 0; i < lines.length; i++) {
            byte[] line = lines[i].getBytes(StandardCharsets.ISO_8859_1);
            lines[i] = utf8(line).orElseGet(() -> new String(line, Charset.forName("windows-1252")));
        }
        return String.join("\n", lines);
    }

    /** Whether the bytes are UTF-8. */
    public static boolean isUtf8(byte[] bytes) {
        return utf8(bytes).isPresent();
    }

    /** Whether the bytes are UTF-8 without a zero, which no text has. */
    public static boolean isUtf8Text(byte[] bytes) {
        for (byte next : bytes) {
            if (next <= 0) {
                return utf8(bytes).filter(text -> text.indexOf('\0') < 0).isPresent();
            }
        }
        return true;
    }

    /** Each character of a line stands for one byte. */
    private static String[] lines(String name, byte[] bytes) throws IOException {
        byte[] text = new TextInput(name, new ByteArrayInputStream(bytes)).readAllBytes();
        String[] lines = new String(text, StandardCharsets.ISO_8859_1).split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            if (lines[i].indexOf('\0') >= 0) {
                throw new TextException(name + " has a zero byte in line " + (i + 1)
                        + ", so it is not text, or partly UTF-16; save it as UTF-8");
            }
        }
        return lines;
    }

    private static Optional<String> utf8(byte[] line) {
        String lenient = new String(line, StandardCharsets.UTF_8);
        if (lenient.indexOf('\uFFFD') < 0) {
            return Optional.of(lenient); // nothing was replaced, and this is much faster than a decoder
        }
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(line))
                    .toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    private static byte[] limited(String name, byte[] bytes) throws TextException {
        if (bytes.length > MAX_BYTES) {
            throw new TextException(name + " is too long; allowed: " + MAX_BYTES + " bytes");
        }
        return bytes;
    }
}
