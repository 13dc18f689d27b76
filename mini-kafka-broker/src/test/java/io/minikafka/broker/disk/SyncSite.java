package io.minikafka.broker.disk;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Names an fsync by the method that calls it and the kind of file that it syncs, as in {@code SegmentSync.force:*.log}. The method is read from
 * the stack, so a new fsync needs no change here.
 */
public final class SyncSite {
    /** The classes that only pass an fsync on. */
    private static final Pattern PLUMBING =
            Pattern.compile("^(?!io\\.minikafka\\.)|\\.(disk|simulation)\\.|(FileSystem|Channel|DiskWatch)(\\$|$)");

    private static final Set<String> LENDING_ROOM = Set.of("lendTo", "runWithRoom");
    private static final Pattern LAMBDA = Pattern.compile("^lambda\\$|\\$\\d+$");
    private static final Pattern NUMBER = Pattern.compile("\\p{XDigit}*\\d\\p{XDigit}*");

    private SyncSite() {}

    /** The site of the running fsync. That of a folder after {@code FileSystem.replace} has the kind {@code rename}. */
    public static String of(Path path, boolean isFolder) {
        List<StackWalker.StackFrame> frames =
                StackWalker.getInstance().walk(all -> all.limit(40).toList());
        boolean replaces = false;
        for (StackWalker.StackFrame frame : frames) {
            String type = frame.getClassName();
            if (!PLUMBING.matcher(type).find() && !LENDING_ROOM.contains(frame.getMethodName())) {
                String folder = replaces ? "rename" : kind(path).endsWith("-*") ? "partition/" : kind(path) + "/";
                return type.substring(type.lastIndexOf('.') + 1) + "."
                        + LAMBDA.matcher(frame.getMethodName()).replaceAll("") + ":" + (isFolder ? folder : kind(path));
            }
            replaces |= frame.getMethodName().equals("replace");
        }
        throw new IllegalStateException("no caller of the fsync of " + path);
    }

    /** The name without its offset or id. */
    public static String kind(Path file) {
        return NUMBER.matcher(file.getFileName().toString()).replaceAll("*");
    }
}
