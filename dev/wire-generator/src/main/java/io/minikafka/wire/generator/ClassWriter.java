package io.minikafka.wire.generator;

import java.util.List;

/** Writes the class of a message, with the classes of its structs inside. */
final class ClassWriter {
    private static final List<String> COMMON_FIELDS = List.of("throttleTimeMs", "errorCode", "errorMessage");

    private final MessageSpec message;
    private final JavaSource out = new JavaSource();

    private ClassWriter(MessageSpec message) {
        this.message = message;
    }

    static String sourceOf(MessageSpec message, List<MessageSpec> all) {
        ClassWriter writer = new ClassWriter(message);
        writer.header();
        if (message.side == Side.CLIENT && message.isWritten) {
            writer.clientRequest(all.stream()
                    .filter(other -> other.apiKey == message.apiKey && other.isRead)
                    .findAny()
                    .orElseThrow());
        } else {
            writer.out.line("public final class " + message.name + writer.interfaceOf(message.root) + " {");
        }
        if (message.isServedRequest()) {
            writer.servedApi();
        }
        writer.members(message.root);
        writer.nestedClassesOf(message.root);
        for (StructSpec struct : message.commonStructs) {
            writer.nestedClass(struct);
        }
        writer.out.line("}");
        return writer.out.toString();
    }

    private void header() {
        out.line("package " + message.side.javaPackage + ";");
        out.emptyLine();
        out.line("import io.minikafka.wire.*;");
        out.line("import io.netty.buffer.ByteBuf;");
        out.line("import java.util.*;");
        out.line("import javax.annotation.processing.Generated;");
        out.emptyLine();
        String key = message.apiKey < 0 ? "" : " (API key " + message.apiKey + ")";
        String versions = message.versions.lowest() + " to " + message.versions.highest();
        out.line("/** " + message.name + key + " in the versions " + versions + ". */");
        out.line("@Generated(\"" + message.name + ".json of Apache Kafka\")");
    }

    /** Begins the class of a request that is sent. */
    private void clientRequest(MessageSpec response) {
        boolean throttles = response.root.has("throttleTimeMs");
        out.line("public final class " + message.name + " implements ClientRequest<" + response.name + "> {");
        out.line("public static final ApiSpec API = " + message.apiSpec() + ";");
        out.emptyLine();
        out.line("public " + response.name + " readResponse(WireReader in, int version) {");
        out.line("return new " + response.name + "(in, version);");
        out.line("}");
        out.emptyLine();
        out.line("public int throttleTimeMs(" + response.name + " response) {");
        out.line("return " + (throttles ? "response.throttleTimeMs;" : "0;"));
        out.line("}");
        out.emptyLine();
    }

    private void servedApi() {
        out.line("public static final ServedApi<%1$sRequest, %1$sResponse> API =".formatted(message.apiName()));
        out.line("        new ServedApi<>(%2$d, %1$sRequest::new, %1$sResponse::new);"
                .formatted(message.apiName(), message.apiKey));
        out.emptyLine();
    }

    /** All structs are classes directly inside that of the message, as in kafka-clients. */
    private void nestedClass(StructSpec struct) {
        out.emptyLine();
        out.line("public static final class " + struct.name() + interfaceOf(struct) + " {");
        members(struct);
        out.line("}");
        nestedClassesOf(struct);
    }

    private void nestedClassesOf(StructSpec struct) {
        for (FieldSpec field : struct.fields()) {
            if (!field.fields.isEmpty()) {
                nestedClass(struct.nested(field));
            }
        }
    }

    private void members(StructSpec struct) {
        struct.fields().forEach(this::field);
        if (message.isRead && message.isWritten) {
            out.line("public " + struct.name() + "() {}");
            out.emptyLine();
        }
        if (isServedResponse(struct)) {
            listConstructor(struct);
        }
        if (message.isRead) {
            new ReadCode(struct, out).write();
        }
        if (message.isRead && message.isWritten) {
            out.emptyLine();
        }
        if (message.isWritten) {
            new WriteCode(struct, out).write();
        }
        if (takesError(struct)) {
            errorSetter(struct);
        }
    }

    private boolean isServedResponse(StructSpec struct) {
        return message.isServedResponse() && struct.equals(message.root);
    }

    /** Many responses have nothing but a list of results, apart from the fields that all may have. */
    private void listConstructor(StructSpec response) {
        List<FieldSpec> own = response.fields().stream()
                .filter(field -> !COMMON_FIELDS.contains(field.name))
                .toList();
        if (own.size() == 1 && own.getFirst().isArray) {
            FieldSpec list = own.getFirst();
            out.line("public " + response.name() + "() {}");
            out.member(
                    "public %s(%s %s)".formatted(response.name(), list.javaType(false), list.name),
                    List.of("this." + list.name + " = " + list.name + ";"));
            out.emptyLine();
        }
    }

    private boolean takesError(StructSpec struct) {
        return message.side == Side.BROKER && message.isWritten && struct.has("errorCode");
    }

    private String interfaceOf(StructSpec struct) {
        if (isServedResponse(struct)) {
            return takesError(struct) ? " implements BrokerResponse, WithError" : " implements BrokerResponse";
        }
        return takesError(struct) ? " implements WithError" : "";
    }

    private void errorSetter(StructSpec struct) {
        out.emptyLine();
        out.line("public void setError(short code, String message) {");
        out.line("this.errorCode = code;");
        if (struct.has("errorMessage")) {
            out.line("this.errorMessage = message;");
        }
        out.line("}");
    }

    /** What is only read never changes. What is written starts with the defaults, and its owner sets the rest. */
    private void field(FieldSpec field) {
        if (!field.about.isEmpty()) {
            out.line("/** " + field.about + " */");
        }
        String declaration = field.javaType(message.isRead) + " " + field.name;
        out.line(
                message.isWritten
                        ? "public " + declaration + " = " + field.defaultValue() + ";"
                        : "public final " + declaration + ";");
        out.emptyLine();
    }
}
