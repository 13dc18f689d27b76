package io.minikafka.broker.handler;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.connection.OpenConnections;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.AccessLosses;
import io.minikafka.broker.security.AclAuthorizer;
import io.minikafka.broker.security.AclCheck;
import io.minikafka.broker.security.AclEffects;
import io.minikafka.broker.security.AffectedUsers;
import io.minikafka.broker.security.GrantRisks;
import io.minikafka.broker.security.GrantText;
import io.minikafka.broker.security.Lockouts;
import io.minikafka.broker.security.Login;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.security.TokenImage;
import io.minikafka.broker.security.UserImage;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.CheckAccessChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The method {@code checkAccessChange}, with the connections of this broker. */
public record AccessChangeHandler(
        Lockouts lockouts,
        GrantRisks grants,
        Optional<AclAuthorizer> acls,
        Supplier<SecurityImage> image,
        OpenConnections connections)
        implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        Handler<CheckAccessChange.Request, CheckAccessChange.Result> handler = (request, exchange) -> {
            Predicate<SecurityImage> isLoggedIn = isLoggedIn(exchange.client());
            Access caller = exchange.client().access();
            dispatcher.offload().run(exchange, Cost.HIGH, () -> exchange.reply(check(request, caller, isLoggedIn)));
        };
        dispatcher.with(ApiMethod.CHECK_ACCESS_CHANGE, handler);
    }

    private CheckAccessChange.Result check(
            CheckAccessChange.Request request, Access caller, Predicate<SecurityImage> isLoggedIn) {
        SecurityImage before = image.get();
        SecurityImage after = changed(before, request);
        List<CheckAccessChange.Risk> risks = new ArrayList<>(lockouts.of(caller, isLoggedIn, before, after));
        risks.addAll(grants.of(request, before, after));
        return AffectedUsers.result(
                        risks, new AccessLosses(acls, before, after).of(connections.ofClients(), caller), List.of())
                .withGrants(GrantText.of(request.createAcls))
                .withLost(Optional.of(request.needs)
                        .filter(needs -> !needs.isEmpty())
                        .map(needs -> lockouts.lost(caller, needs, before, after)))
                .withAcls(request.explainFor.flatMap(
                        users -> acls.map(all -> new AclEffects(all, before, after, users).of(request, caller))));
    }

    /** A request over HTTP does not keep its login, so it is taken to be that of the stored user with its name. */
    private static Predicate<SecurityImage> isLoggedIn(Client client) {
        String name = UserNames.read(client.access().principal());
        return client.isKeptOpen()
                ? client.login().current().map(Login::valid).orElse(any -> true)
                : now -> now.users().containsKey(name);
    }

    /** Users and tokens are removed in one pass each, because a request may name very many. */
    private static SecurityImage changed(SecurityImage before, CheckAccessChange.Request request) {
        Map<String, UserImage> users = new HashMap<>(before.users());
        request.deleteUsers.forEach(users::remove);
        Map<String, TokenImage> tokens = new HashMap<>(before.tokens());
        request.deleteTokens.forEach(tokens::remove);
        tokens.values().removeIf(token -> !users.containsKey(token.user()));
        Set<Acl> acls = new HashSet<>(before.acls());
        request.createAcls.forEach(acl -> acls.add(AclCheck.checked(acl)));
        request.deleteAcls.forEach(acl -> acls.remove(AclCheck.checked(acl)));
        return new SecurityImage(before.cookieKey(), users, tokens, acls, before.quotas());
    }
}
