package io.minikafka.doubles;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * The classes of the broker in the form in which Java has them in memory. This halves the work of each start. The first process
 * that needs the archive makes it. There is none for a class path with folders, because Java does not support that.
 */
final class ClassArchive {
    private static final Path FOLDER = Path.of("target").toAbsolutePath();

    /** For {@code java}. */
    static final List<String> OPTIONS = options(BrokerProcess.classPath());

    private ClassArchive() {}

    /** An archive also suits longer class paths, if they begin with its own. */
    static String classPathWithTests() {
        return BrokerProcess.classPath() + File.pathSeparator + System.getProperty("java.class.path");
    }

    private static List<String> options(String classPath) {
        List<File> jars =
                Stream.of(classPath.split(File.pathSeparator)).map(File::new).toList();
        if (!jars.stream().allMatch(File::isFile)) {
            return List.of();
        }
        List<String> versions =
                jars.stream().map(jar -> jar + " " + jar.lastModified()).toList();
        Path archive = FOLDER.resolve("broker-" + Integer.toHexString(versions.hashCode()) + ".jsa");
        try (FileChannel file = FileChannel.open(
                        FOLDER.resolve("broker.jsa.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = file.lock()) {
            if (lock.isValid() && !Files.exists(archive)) {
                make(archive, classPath);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Files.exists(archive) ? List.of("-XX:SharedArchiveFile=" + archive) : List.of();
    }

    /** Java writes the archive when the broker ends. */
    private static void make(Path archive, String classPath) throws IOException {
        Path unfinished = archive.resolveSibling("broker.jsa.new");
        List<String> program = List.of(
                "-XX:ArchiveClassesAtExit=" + unfinished, "-Xlog:disable", "-cp", classPath, BrokerProcess.MAIN);
        try (BrokerProcess broker = BrokerProcess.start(
                program, Files.createTempDirectory(FOLDER, "training").resolve("data"))) {
            broker.terminate();
        }
        if (Files.exists(unfinished)) { // not every Java writes it
            Files.move(unfinished, archive);
        }
    }
}
