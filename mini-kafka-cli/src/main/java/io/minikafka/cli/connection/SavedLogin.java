package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** User and password, or tokens, and the certificate for one broker, which {@code mini-kafka login} has saved. Only their owner can read them. */
public record SavedLogin(Path settings, Path certificate) {
    private static final Pattern THIS_MACHINE =
            Pattern.compile("(?<![^, ])(localhost|\\[?::1]?)(?=:[0-9]+)", Pattern.CASE_INSENSITIVE);

    /**
     * The login for a broker.
     *
     * @param bootstrap as the user writes it. All names of this machine stand for the same broker
     */
    public static SavedLogin of(String bootstrap) {
        Path folder = Path.of(System.getProperty("user.home"), ".mini-kafka", "logins");
        String name = THIS_MACHINE.matcher(bootstrap).replaceAll("127.0.0.1").replaceAll("[^A-Za-z0-9.-]", "_");
        return new SavedLogin(folder.resolve(name + ".properties"), folder.resolve(name + ".pem"));
    }

    public SavedTokens tokens() {
        return new SavedTokens(
                settings.getParent(), settings.getFileName().toString().replaceFirst("\\.properties$", ""));
    }

    public boolean exists() {
        return Files.isReadable(settings);
    }

    public void save(Map<String, String> values) throws IOException {
        write(settings, values);
        if (!tokens().isUsedBy(values)) {
            tokens().forget();
        }
    }

    /** Lends a file with this secret, which only its owner can read. */
    public void withDraft(String secret, Consumer<Path> use) throws IOException {
        createFolder(settings.getParent());
        Path draft = Files.createTempFile(settings.getParent(), ".draft", "", mode("rw-------"));
        try {
            use.accept(Files.writeString(draft, secret));
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    static void createFolder(Path folder) throws IOException {
        Files.createDirectories(folder, mode("rwx------"));
    }

    static void write(Path file, Map<String, String> values) throws IOException {
        Properties properties = new Properties();
        properties.putAll(values);
        StringWriter text = new StringWriter();
        properties.store(text, null);
        write(file, text.toString());
    }

    public void saveCertificate(String pem) throws IOException {
        write(certificate, pem);
    }

    /** Writes a file that only its owner can read. After a failure, the file has its previous content. */
    static void write(Path file, String text) throws IOException {
        createFolder(file.getParent());
        Path draft = Files.createTempFile(file.getParent(), ".draft", "", mode("rw-------"));
        try {
            Files.writeString(draft, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.FAILED, file + " cannot be written: " + e.getMessage(), "the file was not changed", e);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** None on Windows, where a file has the permissions of the user's home folder. */
    private static FileAttribute<?>[] mode(String permissions) {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    public void forget() throws IOException {
        Files.deleteIfExists(settings);
        Files.deleteIfExists(certificate);
        tokens().forget();
    }
}
