package io.minikafka.it;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.testing.Prerequisite;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;

/** A real ext4 on a loop device over the disk of {@code failing-disk.c}. Stop all programs that use it before closing it. */
public final class FailingDisk implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int MEBIBYTES = 128;
    private static final int BLOCK_BYTES = 4096;
    private static final int MODE_AT = 0;
    private static final int BAD_BLOCK_AT = Long.BYTES;

    /** Releases the mounts, and with them the loop device, when its input ends. That also happens if this JVM is killed. */
    private static final String SUPERVISOR = """
            trap '' HUP INT TERM
            ./failing-disk control "$2" "$3" image &
            read -r _
            kill -KILL $!
            umount --lazy "$1" image
            wait
            """;

    /** In the order of the C program. */
    public enum Mode {
        NORMAL,
        CUT_AT_NEXT_FLUSH,
        /** Writes and flushes fail. */
        POWERLESS,
        /** All requests wait. */
        STALLED,
        /** As in a full thin volume, blocks that were never written cannot be written. */
        POOL_FULL
    }

    private final Path folder;
    private final Path volume;
    private final MappedByteBuffer control;
    private final Process supervisor;

    private FailingDisk(Path folder, Path volume, MappedByteBuffer control, Process supervisor) {
        this.folder = folder;
        this.volume = volume;
        this.control = control;
        this.supervisor = supervisor;
    }

    /** Mounts an empty file system at {@code volume}, and keeps its own files in a folder beside that. */
    public static FailingDisk mountAt(Path volume) throws IOException {
        Path folder = Files.createTempDirectory(Files.createDirectories(volume).getParent(), "disk");
        Prerequisite.require(
                succeeds(
                        folder,
                        "[ $(id -u) = 0 -a -w /dev/fuse ] && losetup --find && gcc --version && pkg-config fuse3 && mkfs.ext4 -V"),
                "the suite disk needs Linux, root, a free loop device, /dev/fuse, gcc, pkg-config, libfuse3-dev and mkfs.ext4");
        try (InputStream source = FailingDisk.class.getResourceAsStream("failing-disk.c")) {
            Files.copy(source, folder.resolve("failing-disk.c"));
        }
        run(folder, "gcc -O2 -Wall -Werror failing-disk.c -o failing-disk $(pkg-config --cflags --libs fuse3)");
        Path image = Files.createFile(folder.resolve("image"));
        MappedByteBuffer control = map(folder.resolve("control"));
        String seed = Long.toString(Seeds.configured());
        System.out.println("The disk has the seed " + seed);
        Process supervisor = new ProcessBuilder("sh", "-c", SUPERVISOR, "sh", volume.toString(), "" + MEBIBYTES, seed)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("supervisor.log").toFile())
                .start();
        FailingDisk disk = new FailingDisk(folder, volume, control, supervisor);
        try {
            await("the mount of " + image).atMost(LIMIT).until(() -> Files.size(image) > 0);
            run(
                    folder,
                    "mkfs.ext4 -q -b " + BLOCK_BYTES + " -E nodiscard,lazy_itable_init=0,lazy_journal_init=0 image");
            disk.mount();
            return disk;
        } catch (Throwable t) {
            disk.close();
            throw t;
        }
    }

    public void set(Mode mode) {
        control.putLong(MODE_AT, codeOf(mode));
    }

    /** Returns when the power has failed during a flush, so something has to write meanwhile. */
    public void cutPower() {
        set(Mode.CUT_AT_NEXT_FLUSH);
        await("a flush").atMost(LIMIT).until(() -> control.getLong(MODE_AT) == codeOf(Mode.POWERLESS));
    }

    /** Empties the page cache and restores the power. The broker finds that its lock file is of an earlier boot. */
    public void reboot() throws IOException {
        run(folder, "umount \"$1\"", volume);
        set(Mode.NORMAL);
        mount();
        Path lock = volume.resolve(".lock");
        if (Files.notExists(lock)) {
            return; // the power cut has taken its name, which says the same
        }
        String bootId =
                Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        Files.writeString(
                lock, Files.readString(lock).replace(bootId, UUID.randomUUID().toString()));
    }

    /** Changes a bit of this text in a file. The page cache keeps the right content. */
    public void flipBitOf(Path file, String text) throws IOException {
        long position = positionOnDisk(file, text);
        try (RandomAccessFile image =
                new RandomAccessFile(folder.resolve("image").toFile(), "rw")) {
            image.seek(position);
            image.write(text.charAt(0) ^ 1);
        }
    }

    /** Makes the block with this text of a file unreadable, and removes the file from the page cache. */
    public void breakSectorOf(Path file, String text) throws IOException {
        control.putLong(BAD_BLOCK_AT, positionOnDisk(file, text) / BLOCK_BYTES);
        run(folder, "dd if=\"$1\" iflag=nocache count=0", file);
        assertThat(succeeds(folder, "dd if=\"$1\" iflag=direct bs=1M of=/dev/null", file))
                .as("%s is readable", file)
                .isFalse();
    }

    /** Reads what the disk holds, not the page cache. Fails if that is not possible. */
    public byte[] readFromDisk(Path file) throws IOException {
        run(folder, "dd if=\"$1\" iflag=direct bs=1M of=copy", file);
        return Files.readAllBytes(folder.resolve("copy"));
    }

    @Override
    public void close() throws IOException {
        try {
            set(Mode.NORMAL);
            succeeds(folder, "umount \"$1\"", volume); // spares the kernel the errors of a disk that vanishes
        } finally {
            supervisor.getOutputStream().close();
            supervisor.onExit().join();
        }
    }

    private void mount() throws IOException {
        run(folder, "mount -o loop image \"$1\"", volume);
    }

    private long positionOnDisk(Path file, String text) throws IOException {
        int position = Files.readString(file, ISO_8859_1).indexOf(text);
        assertThat(position).as("the position of %s in %s", text, file).isNotNegative();
        run(folder, "sync \"$1\" && filefrag -e \"$1\"", file);
        long block = position / BLOCK_BYTES;
        for (String line : Files.readAllLines(folder.resolve("output"))) {
            String[] extent = line.strip()
                    .split("[:.\\s]+", -1); // number, first and last block of the file, first block of the disk
            if (line.matches("\\s*\\d+:.*") && block <= Long.parseLong(extent[2])) {
                return (Long.parseLong(extent[3]) - Long.parseLong(extent[1])) * BLOCK_BYTES + position;
            }
        }
        throw new AssertionError(file + " has no block " + block);
    }

    private static MappedByteBuffer map(Path file) throws IOException {
        try (RandomAccessFile control = new RandomAccessFile(file.toFile(), "rw")) {
            MappedByteBuffer memory = control.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, BLOCK_BYTES);
            memory.order(ByteOrder.nativeOrder());
            return memory;
        }
    }

    private static void run(Path folder, String script, Path... argument) throws IOException {
        if (!succeeds(folder, script, argument)) {
            throw new AssertionError(script + " failed: " + Files.readString(folder.resolve("output"), UTF_8));
        }
    }

    private static boolean succeeds(Path folder, String script, Path... arguments) throws IOException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; " + script, "sh")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        for (Path argument : arguments) {
            shell.command().add(argument.toString());
        }
        return shell.start().onExit().join().exitValue() == 0;
    }

    @SuppressWarnings("EnumOrdinal") // the C program has the same order
    private static int codeOf(Mode mode) {
        return mode.ordinal();
    }
}
