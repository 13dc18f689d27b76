package io.minikafka.wire.generator;

import java.util.List;

/** Writes the method that writes a struct into a frame. */
final class WriteCode {
    private final StructSpec struct;
    private final JavaSource out;

    WriteCode(StructSpec struct, JavaSource out) {
        this.struct = struct;
        this.out = out;
    }

    void write() {
        out.line("public void write(WireWriter out, int version) {");
        out.line("boolean flexible = " + struct.isFlexible() + ";");
        for (FieldSpec field : struct.fields()) {
            if (!field.isTagged()) {
                field(field);
            }
        }
        if (!struct.isFlexible().equals("false")) {
            out.line("if (flexible) {");
            taggedFields();
            out.line("}");
        }
        out.line("}");
    }

    private void field(FieldSpec field) {
        String hasField = struct.hasField(field);
        if (hasField.equals("true")) {
            value(field);
            return;
        }
        out.line("if (" + hasField + ") {");
        value(field);
        if (!field.ignorable) {
            out.line("} else if (" + field.isSet() + ") {");
            out.line("throw WireWriter.notInVersion(\"" + struct.pathOf(field) + "\", version);");
        }
        out.line("}");
    }

    private void value(FieldSpec field) {
        String value = "this." + field.name; // some fields are called version
        String format = "\"" + struct.pathOf(field) + "\", " + value + ", "
                + (field.followsFlexible ? "flexible" : "false") + ", " + struct.isNullable(field);
        if (field.isStruct() && field.isArray) {
            out.line("for (int i = 0, count = out.count(" + format + "); i < count; i++) {");
            out.line(value + ".get(i).write(out, version);");
            out.line("}");
        } else if (field.isStruct() && !field.nullableVersions.isEmpty()) {
            out.line("if (out.isPresent(" + value + ")) {");
            out.line(value + ".write(out, version);");
            out.line("}");
        } else if (field.isStruct()) {
            out.line(value + ".write(out, version);");
        } else if (field.hasLength()) {
            String type = field.name.equals("errorMessage") ? "text" : field.type;
            out.line("out." + type + (field.isArray ? "s" : "") + "(" + format + ");");
        } else {
            out.line("out." + field.type + "(" + value + ");");
        }
    }

    /** Tagged fields are written if they are set. A client that does not know a tag skips the field. */
    private void taggedFields() {
        List<FieldSpec> tagged = struct.taggedFields();
        if (tagged.isEmpty()) {
            out.line("out.noTaggedFields();");
            return;
        }
        out.line("int tags = out.beginTaggedFields();");
        for (FieldSpec field : tagged) {
            String hasField = struct.hasField(field);
            out.line("if (" + (hasField.equals("true") ? "" : hasField + " && ") + field.isSet() + ") {");
            out.line("int begin = out.beginTaggedField(tags, " + field.tag + ");");
            value(field);
            out.line("out.endTaggedField(begin);");
            out.line("}");
        }
    }
}
