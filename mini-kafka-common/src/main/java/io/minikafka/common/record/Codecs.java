package io.minikafka.common.record;

import java.util.function.Supplier;

/**
 * The codecs. Each codec has its own holder class, so Java loads its library at the first use only. The result of that
 * attempt, a codec or a failure, is final.
 *
 * <p>Threads: any.
 */
final class Codecs {
    private Codecs() {}

    private static final class Gzip {
        static final Loaded CODEC = Loaded.by(() -> new GzipCodec());
    }

    private static final class Snappy {
        static final Loaded CODEC = Loaded.withLibrary(Compression.SNAPPY, "SnappyCodec", () -> new SnappyCodec());
    }

    private static final class Lz4 {
        static final Loaded CODEC = Loaded.withLibrary(Compression.LZ4, "Lz4Codec", () -> new Lz4Codec());
    }

    private static final class Zstd {
        static final Loaded CODEC = Loaded.withLibrary(Compression.ZSTD, "ZstdCodec", () -> new ZstdCodec());
    }

    /** Returns the codec. If its library cannot be used, throws UNSUPPORTED_COMPRESSION_TYPE with the reason. */
    static Codec of(Compression compression) {
        Loaded loaded = loaded(compression);
        if (loaded.codec == null) {
            throw compression.unusable(loaded.failure, loaded.advice);
        }
        return loaded.codec;
    }

    private static Loaded loaded(Compression compression) {
        switch (compression) {
            case GZIP:
                return Gzip.CODEC;
            case SNAPPY:
                return Snappy.CODEC;
            case LZ4:
                return Lz4.CODEC;
            case ZSTD:
                return Zstd.CODEC;
            default:
                throw new IllegalStateException("there is no codec for " + compression);
        }
    }

    /** A codec, or the reason why it cannot be used. */
    private static final class Loaded {
        final Codec codec; // null if loading failed
        final Throwable failure; // null if loading succeeded
        final String advice;

        private Loaded(Codec codec, Throwable failure) {
            this.codec = codec;
            this.failure = failure;
            this.advice = failure == null ? "" : UnpackedLibraries.adviceAfter(failure);
        }

        static Loaded withLibrary(Compression compression, String className, Supplier<Codec> constructor) {
            return by(() -> Codecs.class.getModule().isNamed()
                    ? UnresolvedLibrary.codec(compression.module, className).orElseGet(constructor)
                    : constructor.get());
        }

        /**
         * Many things can fail here: the jar is missing or too old, it has no native code for this machine, or it
         * cannot unpack that code. Callers pass a lambda, because a constructor reference would already fail before
         * this method runs.
         */
        static Loaded by(Supplier<Codec> constructor) {
            try {
                Codec codec = constructor.get();
                UnpackedLibraries.deleteLoaded();
                return new Loaded(codec, null);
            } catch (RuntimeException | Error e) {
                return new Loaded(null, e);
            }
        }
    }
}
