package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Finds the metadata log. It is in a jar of its own beside the broker's, because its 8,000 classes would slow down the start
 * of brokers that need none of them.
 */
public final class QuorumJar {
    private static final String NAME = "mini-kafka-quorum.jar";
    private static final int FIRST_JAVA_THAT_WARNS_OF_UNSAFE = 24;

    /**
     * Hides {@code sun.misc.Unsafe} where Java warns of its use. The Netty and the Protocol Buffers inside Ratis work without it,
     * but only the first has a switch for that.
     */
    private static final class Loader extends URLClassLoader {
        static {
            registerAsParallelCapable();
        }

        Loader(URL jar, ClassLoader parent) {
            super(new URL[] {jar}, parent);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.equals("sun.misc.Unsafe") && Runtime.version().feature() >= FIRST_JAVA_THAT_WARNS_OF_UNSAFE) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }
    }

    private QuorumJar() {}

    /** Looks on the class path first, where a program has it that contains a broker. */
    public static QuorumLog.Opener opener() {
        ClassLoader own = QuorumJar.class.getClassLoader();
        return load(own).or(() -> load(new Loader(beside(), own))).orElseThrow(() -> missing(NAME));
    }

    private static Optional<QuorumLog.Opener> load(ClassLoader loader) {
        return ServiceLoader.load(QuorumLog.Opener.class, loader).findFirst();
    }

    private static URL beside() {
        try {
            Path broker = Path.of(QuorumJar.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            Path jar = broker.resolveSibling(NAME);
            if (!Files.exists(jar)) {
                throw missing(jar.toString());
            }
            return jar.toUri().toURL();
        } catch (URISyntaxException | MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static BrokerException missing(String jar) {
        return new BrokerException(
                ErrorCode.KAFKA_STORAGE_ERROR, "a broker of a cluster needs " + jar + ", which is missing");
    }
}
