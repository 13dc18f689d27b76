package io.minikafka.nativeinput;

import java.util.regex.Pattern;

/** The metadata for libraries that look at whole families of classes. Ratis has its own copies of Netty and Protocol Buffers. */
final class LibraryRules {
    private static final Pattern HANDLER = Pattern.compile(".*io\\.netty\\.channel\\.ChannelHandler");
    private static final Pattern MESSAGE =
            Pattern.compile(".*com\\.google\\.protobuf\\.(GeneratedMessage(V3)?(\\$Builder)?|ProtocolMessageEnum)");
    private static final Pattern ACCESSOR =
            Pattern.compile("(?!.*OrBuilder)(get|has|set|add(?!All[A-Z])|clear|newBuilder|valueOf).*");
    private static final Pattern THROWABLE = Pattern.compile("java\\.lang\\.Throwable");
    private static final Pattern SENT_BY_RATIS = Pattern.compile(
            "(org\\.apache\\.ratis\\.(?!thirdparty)|io\\.minikafka\\.).*|.*\\.protobuf\\.InvalidProtocolBufferException");
    private static final Pattern CALLED_FROM_C =
            Pattern.compile("com\\.github\\.luben\\.zstd\\.\\w+|org\\.xerial\\.snappy\\.SnappyNative");
    private static final Pattern IN_LOGBACK_XML = Pattern.compile("ch\\.qos\\.logback\\.(classic|core)\\."
            + "((encoder|filter|turbo|layout|rolling|status)\\.\\w+|\\w*(Appender\\w*|Layout\\w*)|pattern\\.PatternLayout\\w*Base"
            + "|Level|util\\.(Duration|FileSize)|spi\\.FilterReply)");

    private final Classes classes;
    private final Metadata metadata;

    LibraryRules(Classes classes, Metadata metadata) {
        this.classes = classes;
        this.metadata = metadata;
    }

    void apply(ClassFacts type) {
        String name = type.name();
        // Netty reads the annotations of a handler's methods, to skip those that only pass an event on.
        if (classes.inherits(type, HANDLER)) {
            metadata.add(type).when(name);
        }
        // Protocol Buffers find the accessors of a message by name, for example for toString.
        if (!name.contains(".thirdparty.") && classes.inherits(type, MESSAGE)) {
            Metadata.Entry entry = metadata.add(type)
                    .methods(method ->
                            method.isPublic() && ACCESSOR.matcher(method.name()).matches());
            if (!type.supertypes().contains("java.lang.Enum") || !name.equals(type.outermost())) {
                entry.when(type.outermost());
            }
        }
        // Ratis sends an exception to another broker by its name, and its cause in Java's serialization.
        if (SENT_BY_RATIS.matcher(name).matches() && classes.inherits(type, THROWABLE)) {
            metadata.add(type).methods(ClassFacts.Method::isConstructor).serializable();
        }
        if (CALLED_FROM_C.matcher(name).matches()) {
            metadata.add(type)
                    .accessibleFromC()
                    .fields(field -> true)
                    .methods(method -> method.name().equals("throw_error"));
        }
        // What a user's logback.xml may name, except for appenders that use the network.
        if (IN_LOGBACK_XML.matcher(name).matches()) {
            metadata.add(type)
                    .methods(method -> method.isPublic() && method.name().matches("<init>|valueOf|(set|add)[A-Z].*"));
        }
    }
}
