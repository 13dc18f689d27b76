package io.minikafka.formats.protobuf;

import io.minikafka.common.formats.FormatException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Why protoc would refuse a file. Other registries store such files and records name their ids, so parsing continues. Only the first
 * violation is kept, because later ones often follow from it.
 */
final class Violations {
    private String first; // null if the file is valid
    private String fatal; // null if its messages can be read

    /** The error is only made if it is the first, since finding its line takes time. */
    void add(Supplier<FormatException> error) {
        if (first == null) {
            first = error.get().getMessage();
        }
    }

    /** Adds a violation that leaves it open what the bytes of a message mean. */
    void addFatal(Supplier<FormatException> error) {
        add(error);
        if (fatal == null) {
            fatal = error.get().getMessage();
        }
    }

    Optional<String> first() {
        return Optional.ofNullable(first);
    }

    Optional<String> fatal() {
        return Optional.ofNullable(fatal);
    }
}
