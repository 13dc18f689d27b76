package io.minikafka.broker.simulation.runtime;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/**
 * Redirects the calls of a class to {@link Redirects}. If the broker gets a new way to start a thread, to block, or to read a clock, add it
 * to both classes.
 */
final class CallRewriter extends ClassVisitor {
    private static final String TARGET = Type.getInternalName(Redirects.class);
    private static final int METHOD_TAG = 10;
    private static final int INTERFACE_METHOD_TAG = 11;

    /** An overload without a target fails with a {@link NoSuchMethodError}. */
    private static final Set<String> REDIRECTED = Set.of(
            "io/minikafka/broker/cluster/replica/ReplicaThreads.newLoops",
            "io/minikafka/broker/feature/bucket/BackupThreads.threads",
            "io/minikafka/broker/feature/bucket/topic/TopicRestores.pool",
            "io/minikafka/broker/health/Watchdog.start",
            "io/minikafka/broker/log/sync/FlushThreads.of",
            "io/minikafka/broker/metrics/Sampler.runAlways",
            "io/minikafka/broker/network/NetworkServer.newLoops",
            "io/minikafka/broker/network/NetworkServer.requireFreePort",
            "io/minikafka/broker/storage/FolderLock.bootId",
            "io/minikafka/broker/storage/FolderOrigin.changed",
            "io/minikafka/broker/storage/Generation.prefixOf",
            "io/netty/bootstrap/Bootstrap.channel",
            "io/netty/bootstrap/ServerBootstrap.channel",
            "io/netty/channel/ChannelFuture.awaitUninterruptibly",
            "io/netty/util/concurrent/FastThreadLocal.get",
            "io/netty/util/concurrent/Future.await",
            "io/netty/util/concurrent/Future.awaitUninterruptibly",
            "io/netty/util/concurrent/Future.syncUninterruptibly",
            "java/lang/ProcessHandle.pid",
            "java/lang/System.currentTimeMillis",
            "java/lang/System.nanoTime",
            "java/lang/Thread.yield",
            "java/lang/management/ThreadMXBean.getCurrentThreadCpuTime",
            "java/nio/file/Files.newInputStream",
            "java/time/Instant.now",
            "java/time/InstantSource.system",
            "java/util/UUID.randomUUID",
            "java/util/concurrent/CompletableFuture.completeOnTimeout",
            "java/util/concurrent/CompletableFuture.get",
            "java/util/concurrent/CompletableFuture.join",
            "java/util/concurrent/CompletableFuture.orTimeout",
            "java/util/concurrent/Executors.newFixedThreadPool",
            "java/util/concurrent/Executors.newSingleThreadScheduledExecutor",
            "java/util/concurrent/TimeUnit.sleep",
            "java/util/concurrent/locks/LockSupport.parkNanos",
            "java/util/concurrent/locks/ReentrantLock.lock");

    private static final Set<String> FORBIDDEN = Set.of(
            "java/lang/Thread.sleep",
            "java/net/ServerSocket.<init>",
            "java/net/Socket.<init>",
            "java/nio/channels/ServerSocketChannel.open",
            "java/nio/channels/SocketChannel.open",
            "java/util/concurrent/CountDownLatch.await");

    private static final Map<String, String> REPLACED_TYPES = Map.of(
            "io/minikafka/common/client/ClientThread", Type.getInternalName(Redirects.LoopOwner.class),
            "java/security/SecureRandom", Type.getInternalName(Redirects.SeededRandom.class),
            "java/util/concurrent/ThreadLocalRandom", Type.getInternalName(Redirects.SeededRandom.class));

    private CallRewriter(ClassVisitor next) {
        super(Opcodes.ASM9, new ClassRemapper(next, new SimpleRemapper(Opcodes.ASM9, REPLACED_TYPES)));
    }

    /** Returns the new class file, or nothing if the class makes none of the calls. */
    static Optional<byte[]> rewrite(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        if (!isAffected(reader) && !mayUseMonitors(classFile)) {
            return Optional.empty();
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        reader.accept(new CallRewriter(writer), 0);
        return Optional.of(writer.toByteArray());
    }

    /** The instruction that leaves a monitor is followed by {@code aload} and {@code athrow} in the handler that javac generates. */
    private static boolean mayUseMonitors(byte[] classFile) {
        for (int i = 0; i + 3 < classFile.length; i++) {
            if (classFile[i] == (byte) Opcodes.MONITOREXIT
                    && (classFile[i + 2] == (byte) Opcodes.ATHROW || classFile[i + 3] == (byte) Opcodes.ATHROW)) {
                return true;
            }
        }
        return false;
    }

    /** Reads only the constant pool, which is much faster than visiting the code. */
    private static boolean isAffected(ClassReader reader) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int item = 1; item < reader.getItemCount(); item++) {
            int position = reader.getItem(item); // 0 for the second half of a long or double
            int tag = position == 0 ? 0 : reader.readByte(position - 1);
            if (tag == METHOD_TAG || tag == INTERFACE_METHOD_TAG) {
                String owner = reader.readClass(position, buffer);
                String call =
                        owner + "." + reader.readUTF8(reader.getItem(reader.readUnsignedShort(position + 2)), buffer);
                if (REDIRECTED.contains(call) || FORBIDDEN.contains(call) || REPLACED_TYPES.containsKey(owner)) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        return new Calls(super.visitMethod(access, name, descriptor, signature, exceptions));
    }

    private static final class Calls extends MethodVisitor {
        Calls(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.MONITORENTER) {
                super.visitInsn(Opcodes.DUP);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, TARGET, "awaitMonitor", "(Ljava/lang/Object;)V", false);
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            String call = owner + "." + name;
            if (FORBIDDEN.contains(call)) {
                super.visitLdcInsn(call);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, TARGET, "escape", "(Ljava/lang/String;)V", false);
            }
            if (REDIRECTED.contains(call)) {
                String target = opcode == Opcodes.INVOKESTATIC ? descriptor : withReceiver(owner, descriptor);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, TARGET, name, target, false);
            } else {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            super.visitInvokeDynamicInsn(
                    name,
                    descriptor,
                    bootstrap,
                    Stream.of(arguments).map(Calls::redirectReference).toArray());
        }

        private static Object redirectReference(Object argument) {
            if (argument instanceof Handle method && REDIRECTED.contains(method.getOwner() + "." + method.getName())) {
                String target = method.getTag() == Opcodes.H_INVOKESTATIC
                        ? method.getDesc()
                        : withReceiver(method.getOwner(), method.getDesc());
                return new Handle(Opcodes.H_INVOKESTATIC, TARGET, method.getName(), target, false);
            }
            return argument;
        }

        private static String withReceiver(String owner, String descriptor) {
            return "(L" + owner + ";" + descriptor.substring(1);
        }
    }
}
