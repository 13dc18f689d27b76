package io.minikafka.broker.tool;

import io.minikafka.broker.security.FirstUser;
import io.minikafka.broker.security.Users;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.tool.dump.BrokerLock;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The command {@code reset-admin}, for a lost password: the next start of the broker gives a new one to the user admin. */
public final class ResetAdmin {
    public static final String COMMAND = "reset-admin";
    private static final String USAGE = """
            Usage: mini-kafka broker reset-admin --data-dir DIR
            Prints a new password for the user admin. It becomes valid at the next start of the broker
            that uses this data directory. The broker has to be stopped.""";

    private ResetAdmin() {}

    /** Returns the exit status. */
    public static int run(String[] args, PrintStream out, PrintStream err) {
        if (args.length == 1 && (args[0].equals("--help") || args[0].equals("-h"))) {
            out.println(USAGE);
            return 0;
        }
        if (args.length != 2 || !args[0].equals("--data-dir")) {
            err.println(USAGE);
            return ExitStatus.USAGE;
        }
        try {
            return reset(Path.of(args[1]), out, err);
        } catch (IOException e) {
            err.println("reset-admin: " + e);
            return ExitStatus.FAILED;
        }
    }

    private static int reset(Path folder, PrintStream out, PrintStream err) throws IOException {
        if (!Files.exists(folder.resolve("meta.json"))) {
            err.println("reset-admin: " + folder + " is not the data folder of a broker");
            return ExitStatus.FAILED;
        }
        if (BrokerLock.isHeld(folder)) {
            err.println("reset-admin: a broker runs on " + folder + "; stop it first");
            return ExitStatus.FAILED;
        }
        String password = Users.randomPassword().value();
        Path file = FirstUser.nextPasswordFile(folder);
        FileSystem.local().replace(file, (password + "\n").getBytes(StandardCharsets.UTF_8));
        Files.setOwner(file, Files.getOwner(folder)); // the administrator may be root, and the broker not
        err.println("Once the broker has started again, the user admin has this password:");
        out.println(password);
        return 0;
    }
}
