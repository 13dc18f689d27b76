package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A real ext4 on a disk in memory that can take the speed of a cloud volume: 1 ms for each request, and 125 MB/s. The program of the disk
 * is that of the test suite {@code disk}. End all processes that use it before closing it.
 */
public final class SlowDisk implements AutoCloseable {
    public static final int MEGABYTES_PER_SECOND = 125;

    private static final int LATENCY_MICROS = 1000;
    private static final int LATENCY_AT = 2 * Long.BYTES;
    private static final int RATE_AT = 3 * Long.BYTES;
    private static final String SOURCE =
            "mini-kafka-integration-tests/src/test/resources/io/minikafka/it/failing-disk.c";

    /** Prints a line when the file system is mounted, and removes it when its input ends, as it does if this JVM is killed. */
    private static final String SUPERVISOR = """
            trap '' HUP INT TERM
            PATH=$PATH:/usr/sbin:/sbin
            gcc -O2 "$1" -o disk $(pkg-config --cflags --libs fuse3) && : >image || exit
            ./disk control "$3" concurrent image >&2 &
            while [ ! -s image ] && kill -0 $!; do sleep 0.05; done
            device=$(losetup --find --show --direct-io=on image) &&
                blockdev --setra 256 "$device" &&
                mkfs.ext4 -q -E nodiscard,lazy_itable_init=0,lazy_journal_init=1 "$device" >&2 &&
                mount "$device" "$2" && rmdir "$2/lost+found" && echo "$device" && read -r _
            umount "$2" || umount --lazy "$2"
            losetup --detach "$device"
            kill -KILL $!
            umount --lazy image
            """;

    private final Path volume;
    private final MappedByteBuffer control;
    private final Process supervisor;
    private final String device;

    private SlowDisk(Path volume, MappedByteBuffer control, Process supervisor, String device) {
        this.volume = volume;
        this.control = control;
        this.supervisor = supervisor;
        this.device = device;
    }

    /** Says what this machine lacks. */
    public static Optional<String> missing() {
        return succeeds(
                        "[ $(id -u) = 0 -a -w /dev/fuse ] && losetup --find && gcc --version && pkg-config fuse3 && mkfs.ext4 -V",
                        "")
                ? Optional.empty()
                : Optional.of(
                        "it needs Linux, root, free loop devices, /dev/fuse, gcc, pkg-config, libfuse3-dev and mkfs.ext4");
    }

    /** Mounts an empty file system, which is as fast as the memory until {@link #slowDown}. It takes memory for all that is written. */
    public static SlowDisk mountAt(Path volume, int mebibytes) throws IOException {
        Path folder = Files.createTempDirectory(Files.createDirectories(volume).getParent(), "disk");
        MappedByteBuffer control;
        try (RandomAccessFile file =
                new RandomAccessFile(folder.resolve("control").toFile(), "rw")) {
            control = file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, RATE_AT + Long.BYTES);
        }
        control.order(ByteOrder.nativeOrder());
        Path log = folder.resolve("disk.log");
        Process supervisor = new ProcessBuilder(
                        "sh",
                        "-c",
                        SUPERVISOR,
                        "sh",
                        Home.folder().resolve(SOURCE).toString(),
                        volume.toAbsolutePath().toString(),
                        "" + mebibytes)
                .directory(folder.toFile())
                .redirectError(log.toFile())
                .start();
        String device = supervisor.inputReader(StandardCharsets.UTF_8).readLine();
        if (device == null) {
            throw new IOException("the slow disk could not be mounted; see " + log);
        }
        return new SlowDisk(volume, control, supervisor, device);
    }

    public Path volume() {
        return volume;
    }

    /** Writes all that is pending at the speed of the memory, and then takes that of a cloud volume. */
    public void slowDown() {
        speedUp();
        run("sync -f \"$1\"", volume.toString());
        control.putLong(LATENCY_AT, LATENCY_MICROS).putLong(RATE_AT, MEGABYTES_PER_SECOND);
    }

    public void speedUp() {
        control.putLong(LATENCY_AT, 0).putLong(RATE_AT, 0);
    }

    /** Removes the files of a topic from the page cache. They have to be on the disk. */
    public void evict(String topic) {
        run(
                "for file in \"$1\"-*/*; do [ ! -f \"$file\" ] || dd if=\"$file\" iflag=nocache count=0; done",
                volume.resolve(topic).toString());
    }

    /** Reads the disk sequentially for this time, as another program would. */
    public void readFor(int seconds) {
        run(
                "blockdev --flushbufs \"$1\" && dd if=\"$1\" of=/dev/null bs=1MB count="
                        + seconds * MEGABYTES_PER_SECOND,
                device);
    }

    @Override
    public void close() throws IOException {
        speedUp();
        supervisor.getOutputStream().close();
        supervisor.onExit().join();
    }

    private static void run(String script, String argument) {
        if (!succeeds(script, argument)) {
            throw new IllegalStateException(script + " failed for " + argument);
        }
    }

    private static boolean succeeds(String script, String argument) {
        try {
            return new ProcessBuilder("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; " + script, "sh", argument)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException noShell) {
            return false;
        }
    }
}
