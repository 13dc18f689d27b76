package io.minikafka.cli.connection;

import io.minikafka.cli.failure.ExitCode;

/** A command that does all its work in one {@link Session}, and succeeds unless it throws. */
public abstract class SessionCommand extends ClientCommand {
    @Override
    public final Integer call() {
        try (Session session = new Session(common)) {
            run(session);
        }
        return ExitCode.OK;
    }

    protected abstract void run(Session session);
}
