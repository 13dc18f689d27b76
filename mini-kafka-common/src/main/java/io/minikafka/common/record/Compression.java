package io.minikafka.common.record;

import io.minikafka.common.config.Parser;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Arrays;
import java.util.Locale;

/**
 * The compression type of a batch: bits 0 to 2 of its attributes. Numbers, names and levels are the same as in Kafka.
 * Java includes gzip; each other codec needs a library, which is loaded at its first use.
 */
public enum Compression {
    NONE(0, "", ""),
    GZIP(1, "java.util.zip", "java.base", 1, 9, -1),
    SNAPPY(2, "org.xerial.snappy:snappy-java", "org.xerial.snappy"),
    LZ4(3, "at.yawk.lz4:lz4-java", "org.lz4.java", 1, 17, 9),
    ZSTD(4, "com.github.luben:zstd-jni", "com.github.luben.zstd_jni", -131_072, 22, 3);

    private static final Compression[] BY_ID = values();

    /** The name of the library's module. */
    final String module;

    private final int id;
    private final String library; // what an application or an operator has to add, for messages
    private final int minLevel;
    private final int maxLevel;
    private final int defaultLevel;

    Compression(int id, String library, String module) {
        this(id, library, module, 0, 0, 0);
    }

    Compression(int id, String library, String module, int minLevel, int maxLevel, int defaultLevel) {
        this.id = id;
        this.library = library;
        this.module = module;
        this.minLevel = minLevel;
        this.maxLevel = maxLevel;
        this.defaultLevel = defaultLevel;
    }

    /** The number in the attributes of a batch. */
    public int id() {
        return id;
    }

    /** The name in configuration. {@link #ofName} accepts it. */
    public String configName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The level that is used if none is set. It is the only one for none and snappy. */
    public int defaultLevel() {
        return defaultLevel;
    }

    /** The levels that configuration accepts. */
    public Parser<Integer> levels() {
        return defaultLevel < minLevel
                ? Parser.int32Or(defaultLevel, minLevel, maxLevel)
                : Parser.int32(minLevel, maxLevel);
    }

    /**
     * Returns this type. Throws UNSUPPORTED_COMPRESSION_TYPE if its library is missing or does not work here. Loads the
     * library.
     */
    public Compression requireSupported() {
        if (this != NONE) {
            codec();
        }
        return this;
    }

    /** Returns the type with this number, or throws UNSUPPORTED_COMPRESSION_TYPE. Does not load a library. */
    public static Compression of(int id) {
        if (id < 0 || id >= BY_ID.length) {
            throw unknown("type " + id);
        }
        return BY_ID[id];
    }

    /**
     * Returns the type with this name in configuration, or throws UNSUPPORTED_COMPRESSION_TYPE. Does not load a
     * library.
     */
    public static Compression ofName(String name) {
        for (Compression compression : BY_ID) {
            if (compression.configName().equals(name)) {
                return compression;
            }
        }
        throw unknown("\"" + name + "\"");
    }

    /** The names of all types, as in configuration. */
    public static String[] configNames() {
        return Arrays.stream(BY_ID).map(Compression::configName).toArray(String[]::new);
    }

    /**
     * Returns the codec. {@link #NONE} has none. Throws UNSUPPORTED_COMPRESSION_TYPE, as {@link #requireSupported}
     * does.
     */
    Codec codec() {
        return Codecs.of(this);
    }

    /** The exception for a library that is missing or incomplete. */
    BrokerException unusable(Throwable cause) {
        return unusable(cause, "");
    }

    BrokerException unusable(Throwable cause, String knownAdvice) {
        String advice = knownAdvice.isEmpty() && Compression.class.getModule().isNamed()
                ? "; put it on the module path and pass --add-modules " + module
                : knownAdvice;
        return new BrokerException(
                ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
                "compression " + configName() + " cannot be used here: its library " + library
                        + " is missing or does not work: " + cause + advice,
                cause);
    }

    private static BrokerException unknown(String what) {
        return new BrokerException(
                ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
                "compression " + what + " is not supported; supported are " + String.join(", ", configNames()));
    }
}
