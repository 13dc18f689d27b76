package io.minikafka.executable;

import com.oracle.svm.core.annotate.Alias;
import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import java.nio.ByteBuffer;
import org.graalvm.nativeimage.PinnedObject;
import org.graalvm.nativeimage.c.function.CFunction;

/** Methods of Java and of libraries that the builder replaces or makes accessible. It fails if one of them no longer exists. */
@SuppressWarnings("UnusedMethod") // the builder reads them
final class Substitutions {
    private Substitutions() {}

    /** In src/main/c. */
    @CFunction(value = "mini_kafka_crc32c", transition = CFunction.Transition.NO_TRANSITION)
    static native int crc32c(int crc, long address, int length);

    /** Its package is not exported. */
    @TargetClass(className = "sun.security.tools.keytool.Main")
    static final class Keytool {
        @Alias
        public static native void main(String[] args) throws Exception;
    }

    /** Unlike {@link System#setProperty}, this also reaches the properties that the JDK reads only once, such as {@code java.io.tmpdir}. */
    @TargetClass(className = "com.oracle.svm.core.jdk.SystemPropertiesSupport")
    static final class InitialProperties {
        @Alias
        static native InitialProperties singleton();

        @Alias
        native void initializeProperty(String name, String value);
    }

    /** The builder does not use the processor's instruction for the checksum of batches. */
    @TargetClass(java.util.zip.CRC32C.class)
    static final class Crc32c {
        @Substitute
        private static int updateBytes(int crc, byte[] bytes, int from, int to) {
            try (PinnedObject pinned = PinnedObject.create(bytes)) {
                return crc32c(crc, pinned.addressOfArrayElement(0).rawValue() + from, to - from);
            }
        }

        @Substitute
        private static int updateDirectByteBuffer(int crc, long address, int from, int to) {
            return crc32c(crc, address + from, to - from);
        }
    }

    /** Netty calls these through method handles that it makes at run time, which an executable interprets. */
    @TargetClass(className = "io.netty.util.internal.PlatformDependent0")
    static final class Netty {
        @Substitute
        static boolean isVirtualThread(Thread thread) {
            return false; // Mini Kafka starts none
        }

        @Substitute
        static ByteBuffer offsetSlice(ByteBuffer buffer, int index, int length) {
            return buffer.slice(index, length);
        }

        @Substitute
        static ByteBuffer absolutePut(ByteBuffer target, int at, ByteBuffer source, int from, int length) {
            return target.put(at, source, from, length);
        }

        @Substitute
        static ByteBuffer absolutePut(ByteBuffer target, int at, byte[] source, int from, int length) {
            return target.put(at, source, from, length);
        }
    }
}
