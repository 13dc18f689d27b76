package io.minikafka.wire.generator;

import java.util.List;

/** Writes the constructor that reads a struct from a frame, and the method that reads a list of them. */
final class ReadCode {
    private final StructSpec struct;
    private final JavaSource out;

    ReadCode(StructSpec struct, JavaSource out) {
        this.struct = struct;
        this.out = out;
    }

    void write() {
        out.line("public " + struct.name() + "(WireReader in, int version) {");
        out.line("boolean flexible = " + struct.isFlexible() + ";");
        for (FieldSpec field : struct.fields()) {
            if (!field.isTagged()) {
                out.line("this." + field.name + " = " + valueOrDefault(field) + ";");
            }
        }
        taggedFields();
        out.line("}");
        if (struct.isElement()) {
            list();
        }
    }

    private String valueOrDefault(FieldSpec field) {
        String hasField = struct.hasField(field);
        return hasField.equals("true") ? value(field) : hasField + " ? " + value(field) + " : " + field.defaultValue();
    }

    private String value(FieldSpec field) {
        String path = '"' + struct.pathOf(field) + '"';
        String format = path + ", " + (field.followsFlexible ? "flexible" : "false") + ", " + struct.isNullable(field);
        if (!field.isStruct()) {
            String method = field.isArray ? field.type + "s" : field.type;
            return "in." + method + "(" + (field.hasLength() ? format : path) + ")";
        }
        if (field.isArray) {
            int leastBytes = struct.message().structOf(field, struct).leastBytes();
            return field.type + ".list(in, version, in.count(" + format + ", " + leastBytes + "))";
        }
        String read = "new " + field.type + "(in, version)";
        return field.nullableVersions.isEmpty() ? read : "in.isPresent(" + path + ") ? " + read + " : null";
    }

    private void taggedFields() {
        List<FieldSpec> tagged = struct.taggedFields();
        if (tagged.isEmpty()) {
            if (!struct.isFlexible().equals("false")) {
                out.line("if (flexible) {");
                out.line("in.skipTaggedFields();");
                out.line("}");
            }
            return;
        }
        for (FieldSpec field : tagged) {
            out.line(field.javaType(true) + " " + field.name + " = " + field.defaultValue() + ";");
        }
        out.line("for (int left = flexible ? in.taggedFields() : 0; left > 0; left--) {");
        out.line("int tag = in.tag();");
        out.line("int end = in.endOfTaggedField();");
        out.line("switch (tag) {");
        for (FieldSpec field : tagged) {
            out.line("case " + field.tag + " -> " + field.name + " = " + value(field) + ";");
        }
        out.line("default -> in.skipTo(end);");
        out.line("}");
        out.line("in.checkEndOfTaggedField(\"" + struct.path() + "\", tag, end);");
        out.line("}");
        for (FieldSpec field : tagged) {
            out.line("this." + field.name + " = " + field.name + ";");
        }
    }

    private void list() {
        String type = "List<" + struct.name() + ">";
        out.emptyLine();
        out.line("/** Reads {@code count} of them; null if that is -1. */");
        out.line("static " + type + " list(WireReader in, int version, int count) {");
        out.line("if (count < 0) {");
        out.line("return null;");
        out.line("}");
        out.line(type + " list = new ArrayList<>(count);");
        out.line("for (int i = 0; i < count; i++) {");
        out.line("list.add(new " + struct.name() + "(in, version));");
        out.line("}");
        out.line("return list;");
        out.line("}");
    }
}
