package io.minikafka.cli.acls;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.api.CheckAccessChange;
import io.minikafka.common.api.CheckAccessChange.Risk;
import java.util.List;
import java.util.Optional;

/**
 * Asks the broker whether a change would lock out the user of this command. It refuses that, and warns of lesser risks and of
 * the connected users who lose access.
 */
public record LockoutGuard(Session session, Streams streams, Mode mode) {
    /** What happens if the change is a lockout. */
    public enum Mode {
        REFUSE,
        DRY_RUN,
        FORCE;

        public static Mode of(boolean isForced, boolean isDryRun) {
            if (isForced) {
                return FORCE;
            }
            return isDryRun ? DRY_RUN : REFUSE;
        }
    }

    /** Tells a person what the ACL allows. Returns whether to ask, because somebody would lose access or could get all of it. */
    boolean beforeAdding(Acl acl) {
        Optional<CheckAccessChange.Result> answer =
                check(new CheckAccessChange.Request(List.of(acl), List.of(), List.of(), List.of()));
        answer.filter(result -> streams.terminals().err() && !result.grants.isEmpty())
                .ifPresent(result ->
                        streams.err().println("This ACL lets its user:\n- " + String.join("\n- ", result.grants)));
        return answer.filter(result -> (mode != Mode.FORCE
                                && !result.affected.orElse(List.of()).isEmpty())
                        || result.risks.stream().anyMatch(risk -> risk.kind.equals(Risk.ALL_ACCESS)))
                .isPresent();
    }

    void beforeRemoving(List<Acl> acls) {
        check(new CheckAccessChange.Request(List.of(), acls, List.of(), List.of()));
    }

    public void beforeRemovingUser(String name, List<Acl> acls) {
        check(new CheckAccessChange.Request(List.of(), acls, List.of(name), List.of()));
    }

    public void beforeRemovingToken(String id) {
        check(new CheckAccessChange.Request(List.of(), List.of(), List.of(), List.of(id)));
    }

    private Optional<CheckAccessChange.Result> check(CheckAccessChange.Request change) {
        Optional<CheckAccessChange.Result> answer = session.getIfServed(change);
        for (Risk risk : answer.map(result -> result.risks).orElse(List.of())) {
            if (risk.lockout && mode == Mode.REFUSE) {
                String first = switch (risk.kind) {
                    case Risk.PERMISSION -> "keep that permission with another ACL, or let an administrator do this";
                    case Risk.REMOVED_USER -> "add the user first";
                    default -> "add another administrator first";
                };
                throw CliException.usage(risk.message + "; nothing was changed", first + "; --force does it anyway");
            }
            String refused = risk.lockout && mode == Mode.DRY_RUN ? "without --dry-run, this is refused: " : "";
            streams.warn(refused + risk.message);
        }
        answer.ifPresent(result -> result.effects.forEach(streams::warn));
        return answer;
    }
}
