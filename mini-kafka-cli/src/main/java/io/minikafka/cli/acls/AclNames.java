package io.minikafka.cli.acls;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.schemas.ParsedSchemas;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.TopicName;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.text.Phrases;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds ACLs whose resource name matches nothing. The broker stores them, as Kafka does. A topic ACL can also name a schema subject,
 * which may have characters that no topic has. The console has the same rules in {@code acl-names.js}.
 */
public final class AclNames {
    /** Such as {@code acme/common.proto}. Its ACL may be needed before the subject exists. */
    private static final Pattern IMPORT_PATH = Pattern.compile("[\\w.:-]*/[\\w.:/-]*");

    private final Session session;
    private List<String> subjects; // null until a name needs them

    public AclNames(Session session) {
        this.session = session;
    }

    /**
     * Checks the resource of a new ACL.
     *
     * @throws CliException if the ACL {@link #matchesNothing}, or denies an operation that its resource does not have
     */
    public void check(Acl acl) {
        AclOperations.mistake(acl)
                .filter(any -> acl.permission == AclPermission.DENY)
                .ifPresent(mistake -> {
                    throw CliException.usage(
                            "this ACL would deny nothing, because " + mistake, AclOperations.allowed(acl.type));
                });
        AclOperations.hostMistake(acl).ifPresent(mistake -> {
            throw CliException.usage(mistake, "allowed: the address of one client, or * for all");
        });
        if (matchesNothing(acl)) {
            throw CliException.usage(
                    "the name is \"" + AclText.name(acl) + "\", which can match no topic; allowed: one name of 1 to "
                            + TopicName.MAX_LENGTH
                            + " of the characters a-z, A-Z, 0-9, '.', '_' and '-', with * only at its end",
                    deniesRead(acl)
                            ? "deny each topic or prefix separately"
                            : "for a schema subject that does not exist yet, add --force");
        }
    }

    /** Whether a topic ACL applies to no possible topic, no import path and no existing subject. */
    public boolean matchesNothing(Acl acl) {
        return isDoubtful(acl) && (deniesRead(acl) || !matchesSubject(acl));
    }

    /** Warns of a name that probably matches less than its author expects. Groups and transactional ids may have any character. */
    public static void warn(Streams streams, Acl acl) {
        AclOperations.mistake(acl).ifPresent(mistake -> streams.err().println(mistake + ", so its ACL matches none"));
        String name = "the " + Phrases.word(acl.pattern) + " name \"" + acl.name + "\"";
        if (isDoubtful(acl)) {
            String effect = deniesRead(acl) ? "so its ACL protects nothing" : "only a schema subject";
            streams.note(name + " can match no topic, " + effect);
        } else if (!matchesAll(acl) && (acl.name.contains("*") || acl.name.contains(","))) {
            streams.note(name + " is no pattern or list: its * or comma matches only itself");
        }
    }

    /** Whether a topic ACL applies to no possible topic and no import path. */
    private static boolean isDoubtful(Acl acl) {
        return matchesNoTopic(acl)
                && (deniesAll(acl)
                        || deniesRead(acl)
                        || !IMPORT_PATH.matcher(acl.name).matches());
    }

    /** Such an ACL affects no subject, because none needs READ. An allow ACL does, because it implies DESCRIBE. */
    private static boolean deniesRead(Acl acl) {
        return acl.operation == AclOperation.READ && acl.permission == AclPermission.DENY;
    }

    /** With a path as its name, this is more likely meant for a topic than for a subject that does not exist yet. */
    private static boolean deniesAll(Acl acl) {
        return acl.operation == AclOperation.ALL && acl.permission == AclPermission.DENY;
    }

    private static boolean matchesAll(Acl acl) {
        return acl.pattern == PatternType.LITERAL && acl.name.equals(Acl.ANY);
    }

    private static boolean matchesNoTopic(Acl acl) {
        if (acl.type != ResourceType.TOPIC || matchesAll(acl)) {
            return false;
        }
        try {
            // "." and ".." are no topics, but a topic may begin with them.
            TopicName.check(acl.pattern == PatternType.PREFIXED ? acl.name.replace('.', '_') : acl.name);
            return false;
        } catch (BrokerException e) {
            return true;
        }
    }

    private boolean matchesSubject(Acl acl) {
        if (subjects == null) {
            subjects = listSubjects();
        }
        return subjects.stream()
                .map(subject -> subject.replaceFirst("-(key|value)$", ""))
                .anyMatch(name ->
                        acl.pattern == PatternType.PREFIXED ? name.startsWith(acl.name) : name.equals(acl.name));
    }

    /** A request to an unused registry would create its topic in a cluster. */
    private List<String> listSubjects() {
        if (!session.hasTopic(ParsedSchemas.TOPIC)) {
            return List.of();
        }
        return session
                .get(session.admin().schemas().listSchemas(SchemaOption.LATEST_ONLY, SchemaOption.DELETED))
                .stream()
                .map(version -> version.subject)
                .toList();
    }
}
