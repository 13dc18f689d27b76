package io.minikafka.formats.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.Steps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Sets the options of one text in its descriptor. An option that cannot be set is a violation, and is left out. */
final class OptionSetter {
    private record Owned(Message.Builder owner, Option option) {}

    private final FileDescriptorProto.Builder file;
    private final Tokens tokens;
    private final Violations violations;
    private final List<Owned> custom = new ArrayList<>();
    private final List<Owned> leftOut = new ArrayList<>();
    private final Set<List<Object>> taken = new HashSet<>();
    private long steps;

    OptionSetter(FileDescriptorProto.Builder file, Tokens tokens, Violations violations) {
        this.file = file;
        this.tokens = tokens;
        this.violations = violations;
    }

    /** Sets a standard option that has just been read, and keeps a custom one for {@link #setCustom}. */
    void set(List<Message.Builder> owners, Option option) {
        // Each range of one statement gets a copy of its options, so a short text could ask for gigabytes.
        steps += (long) owners.size() * (tokens.position() - option.position());
        if (steps > Steps.MAX) {
            throw tokens.error(option.position(), "the options take more than " + Steps.MAX + " steps");
        }
        for (Message.Builder owner : owners) {
            if (option.path().get(0).equals("features") && !file.hasEdition()) {
                leaveOut(owner, option, () -> tokens.error(option.position(), "features need an edition"));
            } else if (option.value().size() > 1 || option.hasExtension()) {
                custom.add(new Owned(owner, option));
            } else {
                apply(owner, option, Symbols.NONE);
            }
        }
    }

    boolean hasCustom() {
        return !custom.isEmpty();
    }

    /** The second pass: sets the options that need the linked file. */
    void setCustom(Symbols symbols) {
        custom.forEach(one -> apply(one.owner(), one.option(), symbols));
        custom.clear();
    }

    private void apply(Message.Builder owner, Option option, Symbols symbols) {
        try {
            option.apply(owner, file.getPackage(), symbols, taken);
        } catch (FormatException e) {
            leaveOut(owner, option, () -> tokens.error(option.position(), e.getMessage()));
        }
    }

    void leaveOut(Message.Builder owner, Option option, Supplier<FormatException> why) {
        leftOut.add(new Owned(owner, option));
        if (changesEncoding(option)) {
            violations.addFatal(why);
        } else {
            violations.add(why);
        }
    }

    private boolean changesEncoding(Option option) {
        return switch (option.path().get(0)) {
            case "map_entry", "message_set_wire_format" -> true;
            case "features" -> file.hasEdition() && !option.hasExtension();
            default -> false;
        };
    }

    /** Adds the options that are not set as uninterpreted ones, so that they count for the fingerprint. Returns their number. */
    int addUninterpreted() {
        leftOut.addAll(custom);
        leftOut.sort(Comparator.comparing(one -> one.option().name()));
        for (Owned one : leftOut) {
            FieldDescriptor field = one.owner().getDescriptorForType().findFieldByName("options");
            one.owner()
                    .getFieldBuilder(field)
                    .addRepeatedField(
                            field.getMessageType().findFieldByName("uninterpreted_option"),
                            UninterpretedOption.newBuilder()
                                    .setAggregateValue(one.option().name() + " = "
                                            + String.join(" ", one.option().value()))
                                    .build());
        }
        return leftOut.size();
    }
}
