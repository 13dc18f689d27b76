package io.minikafka.common.record;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xerial.snappy.Snappy;

/** Decompressing piece by piece gives what the library gives at once. */
final class LongSnappyChunkTest {
    private final long seed = Seeds.one();
    private final Random random = new Random(seed);

    @Test
    void readsWhatTheLibraryWritesWhereverThePiecesEnd() throws IOException {
        for (int i = 0; i < 30; i++) {
            byte[] content = content(1 + random.nextInt(400_000));

            byte[] read = inflated(elements(Snappy.compress(content)), content.length, 65_536 + random.nextInt(5000));

            assertThat(read).as("seed " + seed).isEqualTo(content);
        }
    }

    @Test
    void agreesWithTheLibraryOnDamagedChunks() throws IOException {
        byte[] content = content(2000);
        byte[] whole = Snappy.compress(content);
        for (int i = 0; i < 2000; i++) {
            int at = 2 + random.nextInt(whole.length - 2); // after the length
            byte[] damaged = Arrays.copyOf(whole, i % 4 == 0 ? at + 1 : whole.length);
            damaged[at] = (byte) random.nextInt();

            if (Snappy.isValidCompressedBuffer(damaged)) {
                assertThat(inflated(elements(damaged), content.length, 4096))
                        .as("seed " + seed)
                        .isEqualTo(Snappy.uncompress(damaged));
            } else {
                assertThatThrownBy(() -> inflated(elements(damaged), content.length, 4096), "seed " + seed)
                        .isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void aCopyMayReachBackAsFarAsTheRingIsLong() throws IOException {
        ByteBuffer elements = hex("10" + "6162636465" + "1b" + "05000000"); // abcde, then 7 bytes from 5 back

        assertThat(inflated(elements.duplicate(), 12, 5)).asString(US_ASCII).isEqualTo("abcdeabcdeab");
        assertThatThrownBy(() -> inflated(elements, 12, 4))
                .isInstanceOf(Codec.TooLargeException.class)
                .hasMessage("a copy from 5 bytes back, more than 4");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fcffffffff | 4294967296 bytes should follow, 0 are left",
                "00610100 | a copy from 0 bytes back, must be 1 to 1",
                "006103ffffffff | a copy from 4294967295 bytes back, must be 1 to 1",
                "00610501 | the chunk is longer than the 5 bytes that it claims",
                "0061010100 | 1 bytes are left over after the chunk"
            })
    void invalidElementsAreRefused(String elements, String message) {
        assertThatThrownBy(() -> inflated(hex(elements), 5, 4)).hasMessage(message);
    }

    /** Random bytes and repetitions of earlier ones, of many lengths. */
    private byte[] content(int length) {
        byte[] content = new byte[length];
        random.nextBytes(content);
        for (int at = 1; at < length; at += random.nextInt(1 << random.nextInt(10))) {
            int distance = 1 + random.nextInt(Math.min(at, 1 << random.nextInt(17)));
            for (int end = Math.min(length, at + random.nextInt(200)); at < end; at++) {
                content[at] = content[at - distance];
            }
        }
        return content;
    }

    private static ByteBuffer hex(String bytes) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(bytes));
    }

    private static ByteBuffer elements(byte[] chunk) {
        int last = 0; // of the length
        while (chunk[last] < 0) {
            last++;
        }
        return ByteBuffer.wrap(chunk).position(last + 1);
    }

    private static byte[] inflated(ByteBuffer elements, int length, int ringBytes) throws IOException {
        byte[] ring = new byte[ringBytes];
        LongSnappyChunk chunk = new LongSnappyChunk(elements, length, ring);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        while (chunk.hasNext()) {
            all.write(ring, 0, chunk.next());
        }
        return all.toByteArray();
    }
}
