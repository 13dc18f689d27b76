package io.minikafka.cli.setup;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.CheckAccessChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Keeps new and deleted ACLs from taking what the caller needs to finish this run, and to apply the same file again. */
final class Lockout {
    private static final String NOT_AGAIN =
            ", and could not apply this file again; let the ACLs of the file allow that, or run it as an administrator";

    private final Plan plan;
    private final Caller caller;
    private final Collection<Acl> existing;
    private final AccessRules before;
    private final AccessRules after;

    Lockout(Plan plan, Collection<Acl> existing, Collection<Acl> remaining) {
        this.plan = plan;
        this.caller = plan.cluster.caller();
        this.existing = existing;
        this.before = rules(existing);
        this.after = rules(remaining);
    }

    Plan.Stage stageToCreate(Acl acl) {
        if (before.isOpen(Resource.CLUSTER) && letsCallerChangeAcls(acl)) {
            return Plan.Stage.ADD_OWN_ACLS;
        }
        return acl.permission == AclPermission.DENY ? Plan.Stage.ADD_DENY_ACLS : Plan.Stage.ADD_ALLOW_ACLS;
    }

    Plan.Stage stageToDelete(Acl acl) {
        if (after.isOpen(Resource.CLUSTER) && letsCallerChangeAcls(acl)) {
            return Plan.Stage.DELETE_OWN_ACLS;
        }
        return acl.permission == AclPermission.DENY ? Plan.Stage.DELETE_DENY_ACLS : Plan.Stage.DELETE_ALLOW_ACLS;
    }

    private boolean letsCallerChangeAcls(Acl acl) {
        return new AccessRules(List.of(acl), false).allows(caller, AclOperation.ALTER, Resource.CLUSTER);
    }

    /** To be called after all other planners. */
    void check(Collection<Acl> created, Collection<Acl> deleted) {
        if (plan.cluster.isCallerExempt()) {
            return;
        }
        requireCluster(created, deleted);
        if (!plan.setup.quotas().isEmpty()) {
            requireKept(Resource.CLUSTER, AclOperation.DESCRIBE_CONFIGS);
        }
        Stream<String> topics = Stream.concat(
                plan.setup.topics().keySet().stream(),
                plan.setup.queues().values().stream().flatMap(queue -> queue.topics().stream()));
        Stream.concat(
                        topics.map(Resource::topic),
                        plan.setup.queues().keySet().stream().map(Resource::group))
                .forEach(resource -> requireKept(resource, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS));

        Map<Plan.Stage, AccessRules> meanwhile = new EnumMap<>(Plan.Stage.class);
        for (Plan.Need need : plan.needs()) {
            if (isLost(meanwhile.computeIfAbsent(need.stage(), stage -> rulesAt(stage, created)), need)) {
                refuse(
                        need.operation(),
                        need.resource(),
                        " before the run has used it; apply the file without its new ACLs first");
            }
        }
    }

    /** The broker decides this, as for the other commands and the console. An older one cannot be asked. */
    private void requireCluster(Collection<Acl> created, Collection<Acl> deleted) {
        plan.session
                .getIfServed(
                        new CheckAccessChange.Request(ofCluster(created), ofCluster(deleted), List.of(), List.of()))
                .ifPresentOrElse(
                        result -> result.risks.forEach(
                                risk -> risk.operation.ifPresent(lost -> refuse(lost, Resource.CLUSTER, NOT_AGAIN))),
                        () -> requireKept(Resource.CLUSTER, AclOperation.ALTER, AclOperation.DESCRIBE));
    }

    private static List<Acl> ofCluster(Collection<Acl> acls) {
        return acls.stream().filter(acl -> acl.type == ResourceType.CLUSTER).toList();
    }

    private void requireKept(Resource resource, AclOperation... operations) {
        Stream.of(operations)
                .filter(operation ->
                        before.allows(caller, operation, resource) && !after.allows(caller, operation, resource))
                .findFirst()
                .ifPresent(operation -> refuse(operation, resource, NOT_AGAIN));
    }

    /** ACLs are deleted after all changes that have needs. */
    private AccessRules rulesAt(Plan.Stage stage, Collection<Acl> created) {
        List<Acl> acls = new ArrayList<>(existing);
        created.stream().filter(acl -> stageToCreate(acl).compareTo(stage) < 0).forEach(acls::add);
        return rules(acls);
    }

    private boolean isLost(AccessRules rules, Plan.Need need) {
        return isMet(before, need) && !isMet(rules, need);
    }

    private boolean isMet(AccessRules rules, Plan.Need need) {
        boolean createsTopic =
                need.operation() == AclOperation.CREATE && need.resource().type() == ResourceType.TOPIC;
        return rules.allows(caller, need.operation(), need.resource())
                || (createsTopic && rules.allows(caller, AclOperation.CREATE, Resource.CLUSTER));
    }

    private void refuse(AclOperation operation, Resource resource, String rest) {
        plan.refuse(
                Problems.NO_LINE,
                "user " + caller.name() + ", who runs this command, would lose " + Setup.word(operation) + " on "
                        + resource + rest);
    }

    private AccessRules rules(Collection<Acl> acls) {
        return new AccessRules(acls, plan.cluster.allowsWithoutAcls());
    }
}
