package io.minikafka.broker.start;

import io.minikafka.broker.config.GroupSources;
import io.minikafka.broker.handler.AccessChangeHandler;
import io.minikafka.broker.handler.AclHandlers;
import io.minikafka.broker.handler.QuotaHandlers;
import io.minikafka.broker.handler.UserHandlers;
import io.minikafka.broker.handler.WithoutAcls;
import io.minikafka.broker.handler.WithoutUsers;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.security.AclAuthorizer;
import io.minikafka.broker.security.GrantRisks;
import io.minikafka.broker.security.Lockouts;
import io.minikafka.broker.security.Refusals;
import io.minikafka.broker.security.SecurityChange;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.security.UserGuard;
import io.minikafka.broker.security.Users;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.ConfiguredUser;
import io.minikafka.common.api.DescribeBroker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds the handlers that list and change users, ACLs and quotas. */
record AccessStart(StartContext context, MetadataStore metadata) {
    private static final Logger LOG = LoggerFactory.getLogger(AccessStart.class);

    /**
     * @param acls empty with {@code authorization=off}
     * @param configured the users of this broker's listeners, in the order of their names
     * @param hasExternalUsers whether certificates or an identity provider can name users
     */
    void serve(Optional<AclAuthorizer> acls, Map<String, ConfiguredUser> configured, boolean hasExternalUsers) {
        SecurityConfig config = context.config.security();
        Optional<AclAuthorizer> administrators = config.authorization() == SecurityConfig.Authorization.OFF
                ? Optional.of(new AclAuthorizer(config.superUsers(), false, context.audit()))
                : acls;
        Optional<Refusals> refusals =
                acls.isPresent() ? Optional.of(context.audit().refusals()) : Optional.empty();
        boolean hasUnstoredUsers = hasExternalUsers || !configured.isEmpty();
        context.dispatcher
                .with(
                        acls.isPresent()
                                ? new AclHandlers(acls.get(), context.audit(), this::image, this::store)
                                : new WithoutAcls())
                .with(
                        config.hasLogins()
                                ? new UserHandlers(
                                        new Users(this::image, this::store, context.clock),
                                        new UserGuard(config, administrators),
                                        configured,
                                        hasExternalUsers)
                                : new WithoutUsers(this::image))
                .with(new QuotaHandlers(this::image, this::store))
                .with(new AccessChangeHandler(
                        new Lockouts(administrators, hasUnstoredUsers),
                        new GrantRisks(config, refusals, hasUnstoredUsers),
                        acls,
                        this::image,
                        context.connections));
        config.superUsers().stream()
                .filter(principal -> principal.startsWith(Acl.USER))
                .forEach(this::checkSuperUser);
        if (acls.isPresent()) {
            context.securityProblems.add(this::groupProblems);
        }
    }

    private List<DescribeBroker.SecurityProblem> groupProblems() {
        SecurityImage now = image();
        boolean namesGroups = now.hasGroupAcls()
                || context.config.security().superUsers().stream().anyMatch(one -> one.startsWith(Acl.GROUP));
        return namesGroups
                ? GroupSources.of(context.config).problems(now, context.audit().recentGroups())
                : List.of();
    }

    /** Such an entry grants nothing, so the broker is safe with it, and starts. */
    private void checkSuperUser(String principal) {
        String name = UserNames.read(principal);
        Optional<String> mistake =
                name.equals(Acl.ANY) ? Optional.of("a * is no wildcard here") : UserNames.mistake(name);
        if (mistake.isPresent() && !image().users().containsKey(name)) {
            LOG.warn(
                    "super.users has \"{}\", which matches no stored user, because {}; allowed: User:NAME or Group:NAME, or several separated by semicolons",
                    principal,
                    mistake.get());
        }
    }

    private SecurityImage image() {
        return metadata.image().security();
    }

    private CompletableFuture<?> store(SecurityChange change) {
        return metadata.submit(new MetadataCommand.ChangeSecurity(change));
    }
}
