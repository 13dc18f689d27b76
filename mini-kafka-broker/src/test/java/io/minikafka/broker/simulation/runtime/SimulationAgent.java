package io.minikafka.broker.simulation.runtime;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** The Java agent that makes a JVM deterministic. That JVM can run nothing but simulations. */
public final class SimulationAgent implements ClassFileTransformer {
    private SimulationAgent() {}

    /** Writes the agent's jar into {@code folder}, and returns the options for a JVM that has this class on its class path. */
    public static List<String> jvmOptions(Path folder) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", SimulationAgent.class.getName());
        Path jar = folder.resolve("agent.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return List.of(
                "-javaagent:" + jar,
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:hashCode=2", // all identity hash codes are equal, so they cannot change the order of a hash table
                "-Xmx1g", // the broker derives limits from the size of the heap
                "-XX:+UseSerialGC",
                "-Dio.netty.transport.noNative=true",
                "-Dio.netty.allocator.type=unpooled", // a killed process releases no buffers
                "-Dio.netty.noUnsafe=true",
                "-Dio.netty.noPreferDirect=true",
                "-Dio.netty.leakDetection.level=disabled");
    }

    public static void premain(String arguments, Instrumentation instrumentation) throws ReflectiveOperationException {
        pinIterationOrder("SALT32L", "putLong", 0L);
        pinIterationOrder("REVERSE", "putBoolean", false);
        instrumentation.addTransformer(new SimulationAgent());
    }

    @Override
    public byte[] transform(
            ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] classFile) {
        if (name == null || !name.startsWith("io/minikafka/") || name.startsWith("io/minikafka/broker/simulation/")) {
            return null;
        }
        try {
            return CallRewriter.rewrite(classFile).orElse(null);
        } catch (RuntimeException | LinkageError e) { // the JVM would silently load the original
            Scheduler.active().fail(e);
            throw e;
        }
    }

    /** Each JVM draws the order of {@code Set.of} and {@code Map.of} at random, and has no option for it. */
    private static void pinIterationOrder(String constant, String setter, Object value)
            throws ReflectiveOperationException {
        Field field = Class.forName("java.util.ImmutableCollections").getDeclaredField(constant);
        Class<?> type = Class.forName("sun.misc.Unsafe");
        Field instance = type.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        Object unsafe = instance.get(null);
        Object base = type.getMethod("staticFieldBase", Field.class).invoke(unsafe, field);
        Object offset = type.getMethod("staticFieldOffset", Field.class).invoke(unsafe, field);
        type.getMethod(setter, Object.class, long.class, field.getType()).invoke(unsafe, base, offset, value);
    }
}
