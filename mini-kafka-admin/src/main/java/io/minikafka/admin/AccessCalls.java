package io.minikafka.admin;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.AlterQuotas;
import io.minikafka.common.api.CreateAcls;
import io.minikafka.common.api.DeleteAcls;
import io.minikafka.common.api.DescribeAcls;
import io.minikafka.common.api.DescribeQuotas;
import io.minikafka.common.api.ExplainAccess;
import io.minikafka.common.rpc.RpcError;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The requests about ACLs and quotas. Any broker answers them. For any thread. */
final class AccessCalls {
    private final AdminCalls calls;

    AccessCalls(AdminCalls calls) {
        this.calls = calls;
    }

    CompletableFuture<List<Acl>> list(AclFilter filter) {
        return calls.call("listing ACLs", new DescribeAcls.Request(filter)).thenApply(result -> result.acls);
    }

    CompletableFuture<Void> create(Collection<Acl> acls) {
        return calls.call("adding ACLs", new CreateAcls.Request(List.copyOf(acls)))
                .thenApply(result -> null);
    }

    CompletableFuture<List<Acl>> delete(Collection<AclFilter> filters) {
        return calls.call("removing ACLs", new DeleteAcls.Request(List.copyOf(filters)))
                .thenApply(result -> result.acls);
    }

    CompletableFuture<AccessDecision> explain(String user, AclOperation operation, ResourceType type, String name) {
        return calls.call(
                        "explaining what " + user + " may do",
                        new ExplainAccess.Request(UserNames.readPrincipal(user), Acl.ANY, operation, type, name))
                .thenApply(AccessDecision::new);
    }

    CompletableFuture<List<ClientQuotas>> quotas() {
        return calls.call("listing quotas", new DescribeQuotas.Request())
                .thenApply(result -> Values.list(result.quotas, ClientQuotas::new));
    }

    CompletableFuture<Void> alterQuotas(
            Optional<String> user, Optional<String> clientId, Map<String, Double> set, Collection<String> remove) {
        AlterQuotas.Change change = new AlterQuotas.Change(user, clientId, set, List.copyOf(remove));
        return calls.call("changing quotas", new AlterQuotas.Request(List.of(change), false))
                .thenAccept(result -> RpcError.throwIf(result.changes.get(0).error));
    }
}
