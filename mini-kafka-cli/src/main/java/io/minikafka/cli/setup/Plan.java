package io.minikafka.cli.setup;

import io.minikafka.cli.acls.KnownUsers;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.LossWarnings;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.CheckAccessChange;
import io.minikafka.common.api.CheckLoss;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The changes that the planners have found, and what they share while they look for them. */
final class Plan {
    /** The order of changes. A run that stops halfway has removed no deny ACL early, and left no queue without its topics. */
    enum Stage {
        /** With allow.everyone.if.no.acl.found, any other first ACL of the cluster would lock the caller out. */
        ADD_OWN_ACLS,
        ADD_DENY_ACLS,
        TOPICS,
        QUEUES,
        QUOTAS,
        USERS,
        ADD_ALLOW_ACLS,
        DELETE_QUEUES,
        DELETE_TOPICS,
        DELETE_USERS,
        DELETE_ALLOW_ACLS,
        DELETE_DENY_ACLS,
        /** The reverse of {@link #ADD_OWN_ACLS}. */
        DELETE_OWN_ACLS,
        /** It ends the login of this command. */
        OWN_PASSWORD
    }

    record Options(boolean prune, boolean dryRun, boolean force) {}

    final Session session;

    final ClusterState cluster;
    final KnownUsers knownUsers;
    final Setup setup;
    final Problems problems;
    final Streams streams;
    final Options options;
    private final Map<Stage, List<Change>> changes = new TreeMap<>();
    private final Map<Stage, List<CheckAccessChange.Need>> needs = new TreeMap<>();
    private final Set<String> warnings = new HashSet<>();

    Plan(Session session, CommonOptions common, Setup setup, Problems problems, Streams streams, Options options) {
        this.session = session;
        this.cluster = new ClusterState(session, common);

        this.knownUsers = new KnownUsers(session);
        this.setup = setup;
        this.problems = problems;
        this.streams = streams;
        this.options = options;
    }

    void add(Stage stage, Change change) {
        changes.computeIfAbsent(stage, key -> new ArrayList<>()).add(change);
    }

    List<Change> changes() {
        return changes.values().stream().flatMap(List::stream).toList();
    }

    void need(Stage stage, Resource resource, AclOperation... operations) {
        Arrays.stream(operations)
                .forEach(operation ->
                        needs.computeIfAbsent(stage, key -> new ArrayList<>()).add(resource.need(operation)));
    }

    /** The permissions that the changes of each stage use. */
    Map<Stage, List<CheckAccessChange.Need>> needs() {
        return needs;
    }

    boolean prunes(String section) {
        return options.prune && setup.sections().containsKey(section);
    }

    /** To be called if {@code --prune} deletes something that the section omits, which may not be what its author meant. */
    void requireComplete(String section) {
        Setup.Section found = setup.sections().get(section);
        if (!found.hasValue()) {
            boolean isList = section.equals(Setup.ACLS) || section.equals(Setup.QUOTAS);
            refuse(
                    found.line(),
                    section + " has no value, so --prune would delete all of them; if that is meant, write " + section
                            + (isList ? ": []" : ": {}"));
        }
        setup.visibleTo()
                .filter(mark -> section.equals(Setup.TOPICS) || section.equals(Setup.QUEUES))
                .filter(mark -> !cluster.restrictedUser().equals(Optional.of(mark.user())))
                .ifPresent(mark -> refuse(
                        mark.line(),
                        "the file has only the topics that user " + mark.user()
                                + " may see, so --prune could delete others; export it as an administrator, or limit it"
                                + " with a scope and remove this line"));
    }

    /** For a change that would lose data or access. A dry run loses neither, and goes on to report the drift. */
    void refuse(int line, String text) {
        if (options.dryRun) {
            warn("without --dry-run, this is refused: " + text);
        } else {
            problems.add(line, text);
        }
    }

    /** Checks the user of a new ACL or quota. Returns whether the name is an ordinary one. */
    boolean checkUser(int line, String name) {
        if (setup.users().containsKey(name)) {
            return true;
        }
        Optional<String> mistake = knownUsers.mistake(name);
        if (options.force) {
            mistake.ifPresent(this::warn);
        } else {
            validate(line, () -> knownUsers.check(name));
        }
        return mistake.isEmpty();
    }

    /** What these changes of topic configs and group configs would delete. */
    List<String> lossByConfigs(List<AlterConfigs.Topic> topics, List<AlterConfigs.Topic> groups) {
        return losses(new CheckLoss.Request(topics, groups, List.of(), List.of(), List.of(), List.of())).stream()
                .flatMap(loss -> loss.effects.stream())
                .toList();
    }

    /** By the name of the topic. */
    Map<String, CheckLoss.Loss> lossByDeletion(List<String> topics) {
        Map<String, CheckLoss.Loss> found = new TreeMap<>();
        for (List<String> some : Session.inParts(topics, ApiRequest.MAX_NAMES)) {
            losses(new CheckLoss.Request(List.of(), List.of(), List.of(), some, List.of(), List.of()))
                    .forEach(loss -> found.put(loss.name, loss));
        }
        return found;
    }

    private List<CheckLoss.Loss> losses(CheckLoss.Request change) {
        return new LossWarnings(session, streams).check(change);
    }

    void warn(String text) {
        if (warnings.add(text)) {
            streams.warn(text);
        }
    }

    boolean validate(int line, Runnable request) {
        return validate(line, Map.of(), request);
    }

    /**
     * Sends a request that changes nothing, and returns whether the broker accepts it. A refusal becomes a problem. In a dry run, a missing
     * permission is only a warning, so that a user who may only describe can look for drift.
     *
     * @param lines those of the settings; the problem gets the line of the one that the refusal names
     */
    boolean validate(int line, Map<String, Integer> lines, Runnable request) {
        try {
            request.run();
            return true;
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.UNREACHABLE) {
                throw e;
            }
            if (options.dryRun
                    && e.hasCode(
                            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                            ErrorCode.GROUP_AUTHORIZATION_FAILED,
                            ErrorCode.CLUSTER_AUTHORIZATION_FAILED)) {
                warn(e.text());
            } else {
                problems.add(ErrorDetail.SETTING.of(e).map(lines::get).orElse(line), e.text());
            }
            return false;
        }
    }
}
