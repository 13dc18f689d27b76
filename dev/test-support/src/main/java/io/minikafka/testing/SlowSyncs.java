package io.minikafka.testing;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Delays each sync of the brokers in this JVM by the milliseconds in the system property {@code minikafka.syncDelayMs}. A test then
 * fails if it expects a state that follows its response by a sync. Tests of a log without a broker keep their speed.
 *
 * <p>It is a Java agent, so it also reaches the brokers that commands and the test kit start. JUnit finds this class as it finds
 * {@link LongWaits}.
 */
public final class SlowSyncs implements BeforeAllCallback, ClassFileTransformer {
    private static final String DELAY = "minikafka.syncDelayMs";

    /** A broker passes all syncs of its data folder through these classes. The test kit has them in another package. */
    private static final Pattern OF_BROKER = Pattern.compile("io/minikafka/.*/storage/Watched(Channel|FileSystem)");

    private static final String OF_METADATA_LOG = "org/apache/ratis/server/raftlog/segmented/BufferedWriteChannel";
    private static final Set<String> SYNCS = Set.of("force", "syncFolder");

    private static final AtomicBoolean IS_LOADED = new AtomicBoolean();
    private static final AtomicReference<Runnable> BEFORE_SYNC = new AtomicReference<>(() -> {});

    private volatile boolean hasBroker; // written by whoever loads its classes

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
        String delay = System.getProperty(DELAY);
        if (delay != null) {
            long delayMs = Long.parseLong(delay);
            runBeforeEachSync(() -> sleep(delayMs));
        }
    }

    /** Returns the action that this one replaces. */
    public static Runnable runBeforeEachSync(Runnable action) throws IOException, InterruptedException {
        if (!IS_LOADED.get()) {
            load();
        }
        return BEFORE_SYNC.getAndSet(action);
    }

    /** The rewritten classes call this. */
    public static void beforeSync() {
        BEFORE_SYNC.get().run();
    }

    private static void sleep(long delayMs) {
        try {
            Thread.sleep(delayMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the sync reports it
        }
    }

    /** Uses another process, because a JVM needs an option to attach to itself. */
    private static void load() throws IOException, InterruptedException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Agent-Class", SlowSyncs.class.getName());
        manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
        Path jar = Files.createTempFile("slow-syncs", ".jar");
        jar.toFile().deleteOnExit();
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String pid = Long.toString(ProcessHandle.current().pid());
        Process process = new ProcessBuilder(jcmd, pid, "JVMTI.agent_load", jar.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0 || !IS_LOADED.get()) {
            throw new IOException("jcmd has not loaded the agent that delays syncs: " + output);
        }
    }

    public static void agentmain(String arguments, Instrumentation instrumentation) throws UnmodifiableClassException {
        instrumentation.addTransformer(new SlowSyncs(), true);
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            if (OF_BROKER.matcher(loaded.getName().replace('.', '/')).matches()) {
                instrumentation.retransformClasses(loaded);
            }
        }
        IS_LOADED.set(true);
    }

    @Override
    public byte[] transform(
            ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] classFile) {
        if (loader == null || name == null) {
            return null;
        }
        if (OF_BROKER.matcher(name).matches()) {
            hasBroker = true;
        } else if (!hasBroker || !name.equals(OF_METADATA_LOG)) {
            return null;
        }
        ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.defaultResolver().orElse(ClassHierarchyResolver.ofResourceParsing(loader))));
        return files.transformClass(files.parse(classFile), ClassTransform.transformingMethodBodies(SlowSyncs::copy));
    }

    private static void copy(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call
                && SYNCS.contains(call.name().stringValue())) {
            code.invokestatic(ClassDesc.of(SlowSyncs.class.getName()), "beforeSync", ConstantDescs.MTD_void);
        }
        code.with(element);
    }
}
