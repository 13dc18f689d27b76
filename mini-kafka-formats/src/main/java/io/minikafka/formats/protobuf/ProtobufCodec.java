package io.minikafka.formats.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.UninitializedMessageException;
import com.google.protobuf.util.JsonFormat;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.MessageIndexes;
import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.Steps;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Turns payloads into Protobuf's standard JSON, with the field names of the file, and back. */
final class ProtobufCodec {
    /** The library escapes these five for HTML, which would hide O'Brien from a search. An escaped backslash stays. */
    private static final Pattern HTML_ESCAPE = Pattern.compile("\\\\\\\\|\\\\u00(26|27|3c|3d|3e)");

    private final FileDescriptor file;
    private final boolean hasOldRecords;
    private final Symbols symbols;
    private final JsonFormat.Printer printer;

    ProtobufCodec(FileDescriptor file, ParseMode mode) {
        this.file = file;
        this.hasOldRecords = mode == ParseMode.OLD_RECORDS;
        symbols = Symbols.of(file);
        printer = JsonFormat.printer()
                .usingTypeRegistry(symbols.types())
                .preservingProtoFieldNames()
                .alwaysPrintFieldsWithNoPresence() // so that a search finds false and 0
                .omittingInsignificantWhitespace();
    }

    /** Some clients write no indexes, and mean the first message. */
    Message read(ByteBuffer payload) {
        Steps steps = new Steps();
        try {
            ByteBuffer rest = payload.slice();
            int[] path = MessageIndexes.read(rest);
            Descriptor type = find(path, true)
                    .or(() -> hasOldRecords ? find(path, false) : Optional.empty())
                    .orElseThrow(() ->
                            new FormatException("the schema has no message at the indexes " + Arrays.toString(path)));
            return read(type, rest, steps);
        } catch (FormatException.NoJson e) {
            throw e; // the indexes name a message, so the bytes must not be taken for the first one
        } catch (FormatException withIndexes) {
            try {
                return read(find(""), payload.slice(), steps);
            } catch (FormatException without) {
                throw withIndexes;
            }
        }
    }

    private Message read(Descriptor type, ByteBuffer bytes, Steps steps) {
        try {
            ByteString message = ByteString.copyFrom(bytes);
            new MessageBounds(symbols, steps).check(type, message, 1);
            return DynamicMessage.parseFrom(type, message, symbols.registry());
        } catch (IOException e) {
            throw new FormatException("the data is no " + type.getFullName() + ": " + e.getMessage());
        }
    }

    String toJson(Message message) {
        StringBuilder json = new StringBuilder();
        try {
            printer.appendTo(message, new Writer() {
                private long bytes;

                @Override
                public void write(char[] chars, int offset, int length) throws IOException {
                    for (int i = offset; i < offset + length; i++) {
                        bytes += chars[i] < 0x80 ? 1 : chars[i] < 0x800 || Character.isSurrogate(chars[i]) ? 2 : 3;
                    }
                    if (bytes > ParsedSchema.MAX_JSON_BYTES) {
                        throw new IOException("it has more than " + ParsedSchema.MAX_JSON_BYTES + " bytes");
                    }
                    json.append(chars, offset, length);
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            });
        } catch (IOException | IllegalArgumentException e) {
            throw new FormatException.NoJson("the message has no JSON form: " + e.getMessage());
        }
        return HTML_ESCAPE
                .matcher(json)
                .replaceAll(found ->
                        found.group(1) == null ? "$0" : Character.toString(Integer.parseInt(found.group(1), 16)));
    }

    byte[] encode(String json, String name) {
        Descriptor type = find(name);
        String standard = JsonRules.check(type, new MessageBounds(symbols, new Steps()).read(json), symbols)
                .orElse(json);
        try {
            DynamicMessage.Builder builder = DynamicMessage.newBuilder(type);
            JsonFormat.parser().usingTypeRegistry(symbols.types()).merge(standard, builder);
            ByteString message = builder.build().toByteString();
            new MessageBounds(symbols, new Steps()).check(type, message, 1);
            Deque<Integer> path = new ArrayDeque<>();
            for (Descriptor step = type; step != null; step = step.getContainingType()) {
                path.push(step.getIndex());
            }
            return ByteString.copyFrom(
                            MessageIndexes.write(path.stream().mapToInt(i -> i).toArray()))
                    .concat(message)
                    .toByteArray();
        } catch (IOException | UninitializedMessageException e) {
            throw new FormatException("the value is no " + type.getFullName() + ": " + e.getMessage());
        }
    }

    /** Under an id of release 8d47a080, some clients have counted the entries of maps and some have not. */
    private Optional<Descriptor> find(int[] path, boolean countMapEntries) {
        List<Descriptor> choices = file.getMessageTypes();
        Descriptor found = null;
        for (int index : path) {
            if (!countMapEntries) {
                choices = choices.stream()
                        .filter(type -> !type.getOptions().getMapEntry())
                        .toList();
            }
            if (index >= choices.size()) {
                return Optional.empty();
            }
            found = choices.get(index);
            choices = found.getNestedTypes();
        }
        return Optional.ofNullable(found).filter(type -> !type.getOptions().getMapEntry());
    }

    /** The name may lack the package. The empty name is that of the first message. */
    Descriptor find(String name) {
        if (name.isEmpty() && !file.getMessageTypes().isEmpty()) {
            return file.getMessageTypes().get(0);
        }
        List<Descriptor> all = Elements.declaredMessages(file);
        return all.stream()
                .filter(type -> type.getFullName().equals(name)
                        || type.getFullName().equals(Elements.join(file.getPackage(), name)))
                .findFirst()
                .orElseThrow(() -> new FormatException("the schema has no message"
                        + (all.isEmpty()
                                ? ""
                                : " " + name + "; it has "
                                        + all.stream()
                                                .map(Descriptor::getFullName)
                                                .toList())));
    }
}
