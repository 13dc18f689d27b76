package io.minikafka.wire.generator.rpc;

import io.minikafka.wire.generator.JavaSource;
import java.util.List;

/** Writes the classes of one specification: those of a method, or a message that several methods share. */
final class ClassCode {
    private final JavaSource out = new JavaSource();
    private final SpecNode file;

    private ClassCode(SpecNode file) {
        this.file = file;
    }

    static String sourceOf(SpecNode file) {
        ClassCode code = new ClassCode(file);
        if (isMethod(file)) {
            code.method();
        } else {
            code.message(file);
        }
        return JavaFile.of(code.out.toString());
    }

    static boolean isMethod(SpecNode file) {
        return !file.has("fields");
    }

    private void method() {
        file.allowOnly("name about result constants classes " + OpenRpcDocument.METHOD_KEYS);
        List<String> classes =
                file.list("classes").stream().map(nested -> nested.text("name")).toList();
        file.require(classes.contains("Request"), "a method needs a class Request");
        file.require(classes.contains("Result") != file.has("result"), "give either a class Result or the key result");
        open(file, "");
        out.line("private " + file.text("name") + "() {}");
        close(file);
    }

    private void message(SpecNode spec) {
        Message message = Message.of(spec);
        boolean isRequest = isMethod(file) && message.name().equals("Request");
        String result = file.text("result", "Result");
        String supertype = spec.has("extends")
                ? " extends " + spec.text("extends")
                : " implements " + (isRequest ? "ApiRequest" : "ApiMessage");
        open(spec, supertype + (isRequest ? "<" + result + ">" : ""));
        new MessageCode(out, message).write();
        if (isRequest) {
            String constant = MethodTable.constantOf(file.text("name"));
            out.member("@Override\npublic ApiMethod method()", List.of("return ApiMethod." + constant + ";"));
            out.member(
                    "@Override\npublic " + result + " readResult(JsonObject result)",
                    List.of("return " + result + ".read(result);"));
        }
        close(spec);
    }

    private void open(SpecNode spec, String supertypes) {
        boolean isTopLevel = spec.equals(file);
        out.emptyLine();
        JavaFile.javadoc(out, spec);
        if (isTopLevel) {
            out.line("@Generated(\"" + file.place() + "\")");
        }
        out.line((isTopLevel ? "public" : "public static") + " final class " + spec.text("name") + supertypes + " {");
        for (SpecNode constant : spec.list("constants")) {
            constant.allowOnly("name type value about");
            FieldType type = FieldType.of(constant);
            String value = type.literal(constant, "value");
            JavaFile.javadoc(out, constant);
            out.line("public static final " + type.java() + " " + constant.text("name") + " = " + value + ";");
        }
    }

    private void close(SpecNode spec) {
        for (SpecNode nested : spec.list("classes")) {
            if (nested.flag("handWritten")) {
                JsonSchemas.checkDescribed(nested);
            } else if (nested.has("values")) {
                enumeration(nested);
            } else {
                message(nested);
            }
        }
        out.line("}");
    }

    private void enumeration(SpecNode spec) {
        spec.allowOnly("name about values");
        out.emptyLine();
        JavaFile.javadoc(out, spec);
        out.line("public enum " + spec.text("name") + " {");
        spec.texts("values").forEach(value -> out.line(MethodTable.constantOf(value) + "(\"" + value + "\"),"));
        out.line(";");
        out.line("private final String wireName;");
        out.member(spec.text("name") + "(String wireName)", List.of("this.wireName = wireName;"));
        out.member("@Override\npublic String toString()", List.of("return wireName;"));
        out.line("}");
    }
}
