package io.minikafka.executable;

import io.minikafka.common.config.NativeExecutable;
import java.util.List;
import java.util.stream.Stream;

/** The program that a command line is for, and its arguments. The rules are those of the launcher. */
record Invocation(Program program, List<String> arguments) {
    enum Program {
        BROKER,
        COMMAND_LINE,
        KEYTOOL
    }

    /** @param self the path of the executable */
    static Invocation of(List<String> words, String self) {
        String command = words.isEmpty() ? "help" : words.get(0);
        List<String> rest = words.subList(Math.min(1, words.size()), words.size());
        if (command.equals("bucket") && rest.indexOf("verify") == 0) {
            return new Invocation(Program.BROKER, join(rest.subList(1, rest.size()), "verify-bucket"));
        }
        return switch (command) {
            case "broker" -> new Invocation(Program.BROKER, rest);
            case "dump-log", "--version" -> // the command line would first load all of its commands
                new Invocation(Program.BROKER, words);
            case NativeExecutable.KEYTOOL -> new Invocation(Program.KEYTOOL, rest);
            case "help" -> new Invocation(Program.COMMAND_LINE, List.of("--help"));
            case "demo" -> new Invocation(Program.COMMAND_LINE, join(rest, "demo", "--broker-class-path", self));
            default -> new Invocation(Program.COMMAND_LINE, words);
        };
    }

    private static List<String> join(List<String> rest, String... first) {
        return Stream.concat(Stream.of(first), rest.stream()).toList();
    }
}
