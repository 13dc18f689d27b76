package io.minikafka.common.record;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes the native libraries that the codecs unpack into the temporary folder. The codecs delete them when the
 * process ends. If the process is killed, about a megabyte would remain each time.
 *
 * <p>On Linux a deleted file stays usable while a process has mapped it. So this class deletes the files as soon as
 * they are loaded. On other systems it does nothing.
 */
final class UnpackedLibraries {
    private static final Path MAPPED_FILES = Path.of("/proc/self/maps");
    private static final Pattern NAME = Pattern.compile("(libzstd-jni|liblz4-java|snappy)-.*\\.so");

    private UnpackedLibraries() {}

    static String directory() {
        return System.getProperty("java.io.tmpdir");
    }

    static boolean isWritable(File directory) {
        return directory.isDirectory() && directory.canWrite();
    }

    /** What to add to the message of a library that has failed to load. Empty if the directory is not to blame. */
    static String adviceAfter(Throwable failure) {
        return failure instanceof NoClassDefFoundError || isWritable(new File(directory()))
                ? ""
                : "; it unpacks native code, but the temporary directory " + directory()
                        + " is not writable; choose another one with the Java option -Djava.io.tmpdir=DIR";
    }

    /** Deletes the files that this process has loaded. Installed libraries are in other folders and stay. */
    static void deleteLoaded() {
        if (!Files.isReadable(MAPPED_FILES)) {
            return;
        }
        try {
            Path folder = Path.of(directory()).toRealPath();
            for (Path file : mappedFiles()) {
                if (folder.equals(file.getParent())
                        && NAME.matcher(file.getFileName().toString()).matches()) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            return; // the codecs delete them when the process ends
        }
    }

    private static Set<Path> mappedFiles() throws IOException {
        try (Stream<String> lines = Files.lines(MAPPED_FILES)) {
            return lines.filter(line -> line.endsWith(".so"))
                    .map(line -> Path.of(line.substring(line.indexOf('/'))))
                    .collect(Collectors.toSet());
        }
    }
}
