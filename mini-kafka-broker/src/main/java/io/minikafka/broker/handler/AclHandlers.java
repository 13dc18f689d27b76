package io.minikafka.broker.handler;

import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.security.AclAuthorizer;
import io.minikafka.broker.security.AclCheck;
import io.minikafka.broker.security.Audit;
import io.minikafka.broker.security.Identity;
import io.minikafka.broker.security.SecurityChange;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.AclList;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.CreateAcls;
import io.minikafka.common.api.DeleteAcls;
import io.minikafka.common.api.DescribeAcls;
import io.minikafka.common.api.DescribeRefusals;
import io.minikafka.common.api.ExplainAccess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The methods about ACLs.
 *
 * @param store writes a change
 */
public record AclHandlers(
        AclAuthorizer authorizer,
        Audit audit,
        Supplier<SecurityImage> image,
        Function<SecurityChange, CompletableFuture<?>> store)
        implements HandlerSet {
    private static final Comparator<Acl> ORDER = Comparator.<Acl, ResourceType>comparing(acl -> acl.type)
            .thenComparing(acl -> acl.name)
            .thenComparing(acl -> acl.principal)
            .thenComparing(Acl::toString);

    @Override
    public void addTo(Dispatcher dispatcher) {
        dispatcher
                .with(ApiMethod.DESCRIBE_ACLS, this::describe)
                .with(ApiMethod.CREATE_ACLS, this::create)
                .with(ApiMethod.DELETE_ACLS, this::delete)
                .with(ApiMethod.EXPLAIN_ACCESS, this::explain)
                .with(ApiMethod.DESCRIBE_REFUSALS, this::describeRefusals);
    }

    private void describe(DescribeAcls.Request request, Exchange<AclList> exchange) {
        exchange.reply(new AclList(find(AclCheck.checked(request.filter)::matches)));
    }

    private List<Acl> find(Predicate<Acl> filter) {
        return image.get().acls().stream().filter(filter).sorted(ORDER).toList();
    }

    private void create(CreateAcls.Request request, Exchange<AclList> exchange) {
        List<Acl> acls = request.acls.stream().map(AclCheck::checked).toList();
        exchange.replyWith(store.apply(new SecurityChange.PutAcls(acls)).thenApply(stored -> new AclList(acls)));
    }

    private void delete(DeleteAcls.Request request, Exchange<AclList> exchange) {
        List<AclFilter> filters =
                request.filters.stream().map(AclCheck::checked).toList();
        List<Acl> acls = find(acl -> filters.stream().anyMatch(filter -> filter.matches(acl)));
        exchange.replyWith(store.apply(new SecurityChange.RemoveAcls(acls)).thenApply(stored -> new AclList(acls)));
    }

    private void explain(ExplainAccess.Request request, Exchange<ExplainAccess.Result> exchange) {
        List<String> groups = request.groups.orElseGet(() -> audit.groupsOf(request.principal));
        List<String> all = new ArrayList<>(groups);
        if (request.principal.startsWith(Acl.GROUP)) {
            all.add(request.principal);
        }
        ExplainAccess.Result why = authorizer.explain(
                new Identity(request.principal, all.isEmpty() ? all : AclCheck.checkedGroups(all)),
                request.host,
                request.operation,
                request.type,
                request.name);
        String reason = why.reason + (request.groups.isPresent() ? "" : assumption(request, groups, why));
        exchange.reply(new ExplainAccess.Result(why.allowed, reason, why.acl, why.decidedBy, why.group));
    }

    /** Only the identity provider knows the groups of a user for sure. */
    private String assumption(ExplainAccess.Request request, List<String> groups, ExplainAccess.Result why) {
        if (!groups.isEmpty()) {
            return "; at the last login on this broker, the user had " + String.join(", ", groups);
        }
        boolean mayDiffer = request.principal.startsWith(Acl.USER) && !why.decidedBy.equals(ExplainAccess.BY_ROLE);
        List<String> named = mayDiffer ? authorizer.groupsWithAcls(request.type, request.name) : List.of();
        return named.isEmpty() ? "" : "; that may differ if the user belongs to " + String.join(" or ", named);
    }

    private void describeRefusals(DescribeRefusals.Request request, Exchange<DescribeRefusals.Result> exchange) {
        exchange.reply(new DescribeRefusals.Result(
                audit.refusals().newestFirst().stream().map(this::decidedAgain).toList()));
    }

    private DescribeRefusals.Refusal decidedAgain(DescribeRefusals.Refusal refusal) {
        Acl wanted = refusal.missing;
        List<String> groups = audit.groupsOf(wanted.principal);
        boolean isAllowed = authorizer
                .withGroups(groups)
                .allows(wanted.principal, refusal.host, wanted.operation, wanted.type, wanted.name);
        return new DescribeRefusals.Refusal(
                refusal.timestampMs, refusal.host, wanted, isAllowed, groups, refusal.methods);
    }
}
