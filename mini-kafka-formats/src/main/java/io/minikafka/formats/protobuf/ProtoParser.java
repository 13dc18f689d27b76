package io.minikafka.formats.protobuf;

import static com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type.TYPE_ENUM;
import static com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type.TYPE_GROUP;
import static com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type.TYPE_MESSAGE;
import static io.minikafka.formats.protobuf.Elements.join;
import static io.minikafka.formats.protobuf.Elements.parent;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.SymbolVisibility;
import com.google.protobuf.Message;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParseMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads one {@code .proto} text by recursive descent, into a descriptor whose names are not resolved yet. A scope is the name of
 * the enclosing message without the package, which the text may name later.
 */
final class ProtoParser {
    static final int MAX_FIELD_NUMBER = (1 << 29) - 1;
    private static final Map<String, FieldDescriptorProto.Type> SCALARS = Stream.of(FieldDescriptorProto.Type.values())
            .filter(type -> type != TYPE_GROUP && type != TYPE_MESSAGE && type != TYPE_ENUM)
            .collect(Collectors.toUnmodifiableMap(ProtoPrinter::keyword, type -> type));

    private final Tokens tokens;
    private final Violations violations;
    private final OptionSetter options;
    private final FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
    private final Map<String, Integer> positions = new HashMap<>();
    private final boolean countsAllEntries;
    /** How many map fields each message has so far, by its name. */
    private final Map<String, Integer> mapFields = new HashMap<>();

    private final Set<String> afterMap = new HashSet<>();

    ProtoParser(String text, ParseMode mode, Violations violations) {
        this.violations = violations;
        tokens = new Tokens(text, violations);
        options = new OptionSetter(file, tokens, violations);
        countsAllEntries = mode == ParseMode.OLD_RECORDS;
    }

    /** The messages that are declared after a map field, or inside such a message. The names have no package. */
    Set<String> messagesAfterMap() {
        return afterMap;
    }

    /** The file with its standard options. The builder stays that of this parser. */
    FileDescriptorProto.Builder parse() {
        syntax();
        while (!tokens.peek().isEmpty()) {
            if (tokens.accept("import")) {
                importLine();
            } else if (!file.hasPackage() && tokens.accept("package")) {
                file.setPackage(tokens.word() + (tokens.peek().equals(".") ? tokens.name() : ""));
                tokens.expect(";");
            } else if (tokens.accept("service")) {
                service(file.addServiceBuilder());
            } else if (!optionLine(file, "")
                    && !declaration(
                            "", file::addMessageTypeBuilder, file::addEnumTypeBuilder, file::addExtensionBuilder)) {
                throw tokens.expected("message, enum, service, extend, import or option");
            }
        }
        return file;
    }

    OptionSetter options() {
        return options;
    }

    /** An error at the place of the element, or of the import, with this name. */
    FormatException error(String name, String reason) {
        String prefix = file.getPackage() + ".";
        Integer position = positions.getOrDefault(
                name.startsWith(prefix) ? name.substring(prefix.length()) : name, positions.get(name));
        return position == null ? new FormatException(reason) : tokens.error(position, reason);
    }

    private void syntax() {
        boolean edition = tokens.accept("edition");
        if (edition || tokens.accept("syntax")) {
            tokens.expect("=");
            int position = tokens.position();
            switch ((edition ? "edition " : "syntax ") + tokens.string().toStringUtf8()) {
                case "syntax proto2" -> file.clearSyntax();
                case "syntax proto3" -> file.setSyntax("proto3");
                case "edition 2023" -> file.setSyntax("editions").setEdition(Edition.EDITION_2023);
                case "edition 2024" -> file.setSyntax("editions").setEdition(Edition.EDITION_2024);
                default ->
                    throw tokens.error(position, "the syntax must be proto2 or proto3, or the edition 2023 or 2024");
            }
            tokens.expect(";");
        }
    }

    private void importLine() {
        boolean forOptions = file.getEdition() == Edition.EDITION_2024 && tokens.accept("option");
        if (!forOptions && tokens.accept("public")) {
            file.addPublicDependency(file.getDependencyCount());
        } else if (!forOptions && tokens.accept("weak")) {
            file.addWeakDependency(file.getDependencyCount());
        }
        int position = tokens.position();
        String name = tokens.string().toStringUtf8();
        positions.put('"' + name, position);
        if (forOptions) {
            file.addOptionDependency(name);
        } else {
            file.addDependency(name);
        }
        tokens.expect(";");
    }

    /** Reads what both a file and a message may contain, if that comes next. */
    private boolean declaration(
            String scope,
            Supplier<DescriptorProto.Builder> messages,
            Supplier<EnumDescriptorProto.Builder> enums,
            Supplier<FieldDescriptorProto.Builder> extensions) {
        SymbolVisibility visibility = file.getEdition() != Edition.EDITION_2024
                ? null
                : tokens.accept("export")
                        ? SymbolVisibility.VISIBILITY_EXPORT
                        : tokens.accept("local") ? SymbolVisibility.VISIBILITY_LOCAL : null;
        if (tokens.accept("message")) {
            DescriptorProto.Builder message = messages.get().setName(declare(scope));
            Optional.ofNullable(visibility).ifPresent(message::setVisibility);
            message(message, join(scope, message.getName()));
        } else if (tokens.accept("enum")) {
            EnumDescriptorProto.Builder type = enums.get().setName(declare(scope));
            Optional.ofNullable(visibility).ifPresent(type::setVisibility);
            enumeration(type, scope);
        } else if (visibility != null) {
            throw tokens.expected("message or enum");
        } else if (tokens.accept("extend")) {
            String extendee = tokens.name();
            tokens.expect("{");
            while (!tokens.accept("}")) {
                if (!tokens.accept(";")) {
                    field(extensions.get().setExtendee(extendee), scope, messages);
                }
            }
        } else {
            return false;
        }
        return true;
    }

    private String declare(String scope) {
        int position = tokens.position();
        String name = tokens.word() + (tokens.peek().equals(".") ? tokens.name() : "");
        if (name.contains(".")) {
            violations.addFatal(() -> tokens.error(position, "the name of a declaration may not have a dot"));
        }
        positions.put(Elements.checkLength(join(scope, name)), position);
        return name;
    }

    private void block(Message.Builder owner, String scope, Runnable statement) {
        tokens.expect("{");
        while (!tokens.accept("}")) {
            if (tokens.peek().isEmpty()) {
                throw tokens.expected("'}'");
            }
            if (!optionLine(owner, scope)) {
                statement.run();
            }
        }
    }

    private void message(DescriptorProto.Builder message, String name) {
        if (name.chars().filter(c -> c == '.').count() >= Elements.MAX_DEPTH) {
            throw tokens.error(tokens.position(), "messages are nested more than " + Elements.MAX_DEPTH + " deep");
        }
        if (mapFields.containsKey(parent(name)) || afterMap.contains(parent(name))) {
            afterMap.add(name);
        }
        // Records count the declared messages, so the entries of map fields stay behind them.
        Supplier<DescriptorProto.Builder> nested = () -> message.addNestedTypeBuilder(
                message.getNestedTypeCount() - (countsAllEntries ? 0 : mapFields.getOrDefault(name, 0)));
        block(message, parent(name), () -> {
            if (tokens.accept("oneof")) {
                int index = message.getOneofDeclCount();
                block(
                        message.addOneofDeclBuilder().setName(declare(name)),
                        name,
                        () -> field(message.addFieldBuilder().setOneofIndex(index), name, nested));
            } else if (tokens.accept("reserved")) {
                reserved(
                        1,
                        lastNumber(message),
                        message::addReservedName,
                        (from, to) ->
                                message.addReservedRangeBuilder().setStart(from).setEnd(to + 1));
            } else if (tokens.accept("extensions")) {
                List<Message.Builder> ranges = new ArrayList<>();
                do {
                    range(
                            1,
                            lastNumber(message),
                            (from, to) -> ranges.add(message.addExtensionRangeBuilder()
                                    .setStart(from)
                                    .setEnd(to + 1)));
                } while (tokens.accept(","));
                optionList(() -> options.set(ranges, Option.read(tokens, parent(name))));
                tokens.expect(";");
            } else if (!declaration(name, nested, message::addEnumTypeBuilder, message::addExtensionBuilder)) {
                field(message.addFieldBuilder(), name, isMap() ? message::addNestedTypeBuilder : nested);
            }
        });
        addSyntheticOneofs(message);
    }

    private static int lastNumber(DescriptorProto.Builder message) {
        return message.getOptions().getMessageSetWireFormat() ? Integer.MAX_VALUE - 1 : MAX_FIELD_NUMBER;
    }

    /** A descriptor has each optional field of proto3 in a oneof of its own, named as protoc names it. */
    private static void addSyntheticOneofs(DescriptorProto.Builder message) {
        Set<String> names = new HashSet<>();
        message.getFieldBuilderList().forEach(field -> names.add(field.getName()));
        message.getOneofDeclBuilderList().forEach(oneof -> names.add(oneof.getName()));
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getProto3Optional()) {
                String name = field.getName().startsWith("_") ? field.getName() : "_" + field.getName();
                while (!names.add(name)) {
                    name = "X" + name;
                }
                field.setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName(name);
            }
        }
    }

    private void field(FieldDescriptorProto.Builder field, String scope, Supplier<DescriptorProto.Builder> messages) {
        boolean map = isMap() && !field.hasOneofIndex() && !field.hasExtendee();
        List<Message.Builder> featureOwners = new ArrayList<>(List.of(field));
        DescriptorProto.Builder group = null;
        if (map) {
            featureOwners.addAll(mapField(field, scope, messages.get()));
            mapFields.merge(scope, 1, Integer::sum);
        } else {
            label(field);
            if (isGroup()) {
                if (file.hasSyntax()) {
                    violations.add(() -> tokens.error(tokens.position(), "a group is only allowed in proto2"));
                }
                tokens.next();
                group = messages.get().setName(declare(scope));
                field.setType(TYPE_GROUP)
                        .setTypeName(group.getName())
                        .setName(group.getName().toLowerCase(Locale.ROOT));
            } else {
                type(field).setName(declare(scope));
            }
        }
        tokens.expect("=");
        field.setNumber(tokens.integer(1, field.hasExtendee() ? Integer.MAX_VALUE : MAX_FIELD_NUMBER));
        optionList(() -> fieldOption(field, scope, featureOwners));
        if (group == null) {
            tokens.expect(";");
        } else {
            message(group, join(scope, group.getName()));
        }
    }

    /** After proto2, group may also be the name of a type. */
    private boolean isGroup() {
        return tokens.peek().equals("group")
                && (!file.hasSyntax() || tokens.peek(4).equals("{"));
    }

    private boolean isMap() {
        return tokens.peek().equals("map") && tokens.peek(1).equals("<");
    }

    /** Reads up to the field's name, and returns the key and the value, which get the features of the field. */
    private List<FieldDescriptorProto.Builder> mapField(
            FieldDescriptorProto.Builder field, String scope, DescriptorProto.Builder entry) {
        tokens.expect("map");
        tokens.expect("<");
        type(entry.addFieldBuilder().setName("key").setNumber(1).setLabel(Label.LABEL_OPTIONAL));
        tokens.expect(",");
        type(entry.addFieldBuilder().setName("value").setNumber(2).setLabel(Label.LABEL_OPTIONAL));
        tokens.expect(">");
        int position = tokens.position();
        field.setName(declare(scope)).setLabel(Label.LABEL_REPEATED).setTypeName(Elements.entryName(field.getName()));
        entry.setName(field.getTypeName()).getOptionsBuilder().setMapEntry(true);
        Stream.of("", "key", "value")
                .forEach(part -> positions.put(join(join(scope, entry.getName()), part), position));
        return entry.getFieldBuilderList();
    }

    private void label(FieldDescriptorProto.Builder field) {
        String label = tokens.peek();
        List<String> allowed = field.hasOneofIndex()
                ? List.of()
                : file.hasEdition()
                        ? List.of("repeated")
                        : file.hasSyntax()
                                ? List.of("optional", "repeated")
                                : List.of("optional", "repeated", "required");
        field.setLabel(Label.LABEL_OPTIONAL);
        if (allowed.contains(label)) {
            field.setLabel(Label.valueOf("LABEL_" + tokens.next().toUpperCase(Locale.ROOT)));
            if (file.hasSyntax() && label.equals("optional")) {
                field.setProto3Optional(true);
            }
        } else if (Set.of("optional", "repeated", "required").contains(label)) {
            String place = field.hasOneofIndex() ? "a oneof" : file.getSyntax();
            throw tokens.error(tokens.position(), "'" + label + "' is not allowed in " + place);
        } else if (!file.hasSyntax() && !field.hasOneofIndex()) {
            throw tokens.expected("optional, repeated or required (a file without syntax = \"proto3\" is proto2)");
        }
    }

    private FieldDescriptorProto.Builder type(FieldDescriptorProto.Builder field) {
        if (isMap()) {
            violations.addFatal(() -> tokens.error(tokens.position(), "a map may only be a plain field of a message"));
            return field.setTypeName(tokens.bracketed());
        }
        return SCALARS.containsKey(tokens.peek())
                ? field.setType(SCALARS.get(tokens.next()))
                : field.setTypeName(tokens.name());
    }

    private void fieldOption(FieldDescriptorProto.Builder field, String scope, List<Message.Builder> featureOwners) {
        if (!field.hasJsonName() && tokens.accept("json_name")) {
            tokens.expect("=");
            field.setJsonName(tokens.string().toStringUtf8());
        } else if (!field.hasDefaultValue() && tokens.peek().equals("default")) {
            DefaultValue.read(tokens, field, options);
        } else {
            Option option = Option.read(tokens, scope);
            options.set(option.path().get(0).equals("features") ? featureOwners : List.of(field), option);
        }
    }

    private void enumeration(EnumDescriptorProto.Builder type, String scope) {
        block(type, scope, () -> {
            if (tokens.accept("reserved")) {
                reserved(
                        Integer.MIN_VALUE,
                        Integer.MAX_VALUE,
                        type::addReservedName,
                        (from, to) ->
                                type.addReservedRangeBuilder().setStart(from).setEnd(to));
                return;
            }
            EnumValueDescriptorProto.Builder value =
                    type.addValueBuilder().setName(declare(join(scope, type.getName())));
            tokens.expect("=");
            value.setNumber(tokens.integer(Integer.MIN_VALUE, Integer.MAX_VALUE));
            optionList(() -> options.set(List.of(value), Option.read(tokens, scope)));
            tokens.expect(";");
        });
    }

    private void reserved(int min, int max, Consumer<String> name, BiConsumer<Integer, Integer> range) {
        boolean hasNames = tokens.atString() || Tokens.isWord(tokens.peek());
        do {
            boolean isName = tokens.atString() || Tokens.isWord(tokens.peek());
            if (isName != hasNames) {
                violations.add(() -> tokens.expected(hasNames ? "a name" : "a whole number"));
            }
            if (isName) {
                name.accept(file.hasEdition() ? tokens.word() : tokens.string().toStringUtf8());
            } else {
                range(min, max, range);
            }
        } while (tokens.accept(","));
        tokens.expect(";");
    }

    /** Both ends of a range belong to it. */
    private void range(int min, int max, BiConsumer<Integer, Integer> range) {
        int from = tokens.integer(min, max);
        range.accept(from, !tokens.accept("to") ? from : tokens.accept("max") ? max : tokens.integer(from, max));
    }

    private void service(ServiceDescriptorProto.Builder service) {
        block(service.setName(declare("")), "", () -> {
            tokens.expect("rpc");
            MethodDescriptorProto.Builder method = service.addMethodBuilder().setName(declare(service.getName()));
            method.setInputType(argument(method::setClientStreaming));
            tokens.expect("returns");
            method.setOutputType(argument(method::setServerStreaming));
            if (!tokens.accept(";")) {
                method.getOptionsBuilder();
                block(method, "", () -> tokens.expect("option"));
            }
        });
    }

    private String argument(Consumer<Boolean> streaming) {
        tokens.expect("(");
        if (tokens.accept("stream")) {
            streaming.accept(true);
        }
        String type = tokens.name();
        tokens.expect(")");
        return type;
    }

    /** Reads an option or an empty statement, if one comes next. */
    private boolean optionLine(Message.Builder owner, String scope) {
        if (!tokens.accept("option")) {
            return tokens.accept(";");
        }
        options.set(List.of(owner), Option.read(tokens, scope));
        tokens.expect(";");
        return true;
    }

    private void optionList(Runnable option) {
        if (tokens.accept("[")) {
            do {
                option.run();
            } while (tokens.accept(","));
            tokens.expect("]");
        }
    }
}
