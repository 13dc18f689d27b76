package io.minikafka.broker.tool.dump;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds out whether a broker runs on a data folder. It does not try to lock the folder, because a broker that starts at
 * that moment would be refused. Linux lists all locks in {@code /proc/locks}, see proc(5). Elsewhere it checks whether
 * the process named in {@code .lock} exists.
 */
public final class BrokerLock {
    /** A broker locks both files; an operator may have deleted one. */
    private static final List<String> FILES = List.of(".lock", "meta.json");

    private static final Path LOCKS = Path.of("/proc/locks");
    private static final Pattern OWNER = Pattern.compile("process (\\d{1,18}),.*", Pattern.DOTALL);

    private BrokerLock() {}

    public static boolean isHeld(Path dataFolder) {
        return FILES.stream().map(dataFolder::resolve).filter(Files::exists).anyMatch(BrokerLock::isLocked);
    }

    private static boolean isLocked(Path file) {
        boolean hasInodes = file.getFileSystem().supportedFileAttributeViews().contains("unix"); // not under Wine
        return (hasInodes && Files.isReadable(LOCKS))
                ? isListed(file)
                : ProcessHandle.of(owner(file)).isPresent();
    }

    /** A line of {@code /proc/locks}: {@code 2: POSIX ADVISORY WRITE 13509 fe:00:2154611 0 EOF}. */
    private static boolean isListed(Path file) {
        try {
            long device = ((Number) Files.getAttribute(file, "unix:dev")).longValue();
            long inode = ((Number) Files.getAttribute(file, "unix:ino")).longValue();
            String deviceText =
                    String.format("%02x:%02x:", (device >>> 8) & 0xFFF, (device & 0xFF) | (device >>> 12 & 0xFFF00));
            List<String[]> lines = Files.readAllLines(LOCKS).stream()
                    .map(line -> line.trim().split("\\s+"))
                    .filter(words -> words.length > 5 && words[1].equals("POSIX") && words[5].endsWith(":" + inode))
                    .toList();
            // Some file systems report different device numbers. Then the process id has to match.
            return lines.stream().anyMatch(words -> words[5].startsWith(deviceText))
                    || lines.stream().anyMatch(words -> words[4].equals(Long.toString(owner(file))));
        } catch (IOException e) {
            return ProcessHandle.of(owner(file)).isPresent();
        }
    }

    /** The process id in the file; -1 if there is none. */
    private static long owner(Path file) {
        try {
            Matcher text = OWNER.matcher(Files.readString(file, StandardCharsets.UTF_8));
            return text.matches() ? Long.parseLong(text.group(1)) : -1;
        } catch (IOException e) {
            return -1;
        }
    }
}
