package io.minikafka.cli.connection;

import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.DeleteGroups;
import java.util.List;

/** The dry run of deleting groups or queues. */
public final class GroupDeletion {
    private GroupDeletion() {}

    /** Fails if the user may not delete one of them. */
    public static void requirePermitted(Session session, List<String> ids) {
        for (List<String> some : Session.inParts(ids, ApiRequest.MAX_NAMES)) {
            for (DeleteGroups.Deleted group : session.call(new DeleteGroups.Request(List.of(), some)).groups) {
                session.requireNone(group.error);
            }
        }
    }
}
