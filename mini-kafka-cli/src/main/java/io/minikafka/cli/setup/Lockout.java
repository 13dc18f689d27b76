package io.minikafka.cli.setup;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.CheckAccessChange;
import io.minikafka.common.api.CheckAccessChange.Need;
import io.minikafka.common.text.Phrases;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Asks the broker whether new and deleted ACLs take what the caller needs to finish this run, and to apply the same file again. */
record Lockout(Plan plan) {
    private static final String NOT_AGAIN =
            ", and could not apply this file again; let the ACLs of the file allow that, or run it as an administrator";

    /** To be called after all other planners, with the stage in which each ACL is created. */
    void check(Map<Acl, Plan.Stage> created, List<Acl> deleted) {
        Set<Resource> refused = new HashSet<>();
        for (Need need : lost(List.copyOf(created.keySet()), deleted, needsOfNextRun())) {
            if (refused.add(new Resource(need.type, need.name))) {
                refuse(need, NOT_AGAIN);
            }
        }
        plan.needs().forEach((stage, needs) -> { // ACLs are deleted after all changes that have needs
            List<Acl> earlier = created.keySet().stream()
                    .filter(acl -> created.get(acl).compareTo(stage) < 0)
                    .toList();
            lost(earlier, List.of(), needs)
                    .forEach(need ->
                            refuse(need, " before the run has used it; apply the file without its new ACLs first"));
        });
    }

    private List<Need> needsOfNextRun() {
        List<Need> needs = new ArrayList<>(
                List.of(Resource.CLUSTER.need(AclOperation.ALTER), Resource.CLUSTER.need(AclOperation.DESCRIBE)));
        if (!plan.setup.quotas().isEmpty()) {
            needs.add(Resource.CLUSTER.need(AclOperation.DESCRIBE_CONFIGS));
        }
        Stream<String> topics = Stream.concat(
                plan.setup.topics().keySet().stream(),
                plan.setup.queues().values().stream().flatMap(queue -> queue.topics().stream()));
        Stream.concat(
                        topics.map(Resource::topic),
                        plan.setup.queues().keySet().stream().map(Resource::group))
                .forEach(resource -> needs.addAll(
                        List.of(resource.need(AclOperation.DESCRIBE), resource.need(AclOperation.DESCRIBE_CONFIGS))));
        return needs;
    }

    private List<Need> lost(List<Acl> created, List<Acl> deleted, List<Need> needs) {
        CheckAccessChange.Request change =
                new CheckAccessChange.Request(created, deleted, List.of(), List.of(), needs, Optional.empty());
        return plan.session.call(change).lost.orElseThrow();
    }

    private void refuse(Need need, String rest) {
        plan.refuse(
                Problems.NO_LINE,
                "user " + plan.cluster.caller().name() + ", who runs this command, would lose "
                        + Phrases.word(need.operation) + " on " + new Resource(need.type, need.name) + rest);
    }
}
