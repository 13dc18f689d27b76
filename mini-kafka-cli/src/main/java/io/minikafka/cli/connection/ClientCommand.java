package io.minikafka.cli.connection;

import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.rpc.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** A command that connects to a broker. It is a base class because picocli finds options in the fields of a command. */
public abstract class ClientCommand implements Callable<Integer> {
    @Mixin
    protected CommonOptions common;

    /** Like the options, it is set after the constructor and before the call. */
    protected Streams streams;

    public final void use(Streams streams) {
        this.streams = streams;
    }

    /** Prints {@code json} if {@code --json} is given, and otherwise {@code line}, escaped. */
    protected final void printResult(Json.Writer json, String line) {
        if (common.json()) {
            streams.out().json(json);
        } else {
            streams.say(line);
        }
    }
}
