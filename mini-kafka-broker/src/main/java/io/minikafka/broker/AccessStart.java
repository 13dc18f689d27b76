package io.minikafka.broker;

import io.minikafka.broker.handler.AclHandlers;
import io.minikafka.broker.handler.QuotaHandlers;
import io.minikafka.broker.handler.UserHandlers;
import io.minikafka.broker.handler.WithoutAcls;
import io.minikafka.broker.handler.WithoutUsers;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.security.AclAuthorizer;
import io.minikafka.broker.security.SecurityChange;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.security.Users;
import io.minikafka.common.api.ConfiguredUser;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Adds the handlers that list and change users, ACLs and quotas. */
final class AccessStart {
    private final StartContext context;
    private final MetadataStore metadata;

    AccessStart(StartContext context, MetadataStore metadata) {
        this.context = context;
        this.metadata = metadata;
    }

    /**
     * @param acls empty with {@code authorization=off}
     * @param configured the users of this broker's listeners, in the order of their names
     * @param hasExternalUsers whether certificates or an identity provider can name users
     */
    void serve(Optional<AclAuthorizer> acls, Map<String, ConfiguredUser> configured, boolean hasExternalUsers) {
        context.dispatcher
                .with(
                        acls.isPresent()
                                ? new AclHandlers(acls.get(), context.audit(), this::image, this::store)
                                : new WithoutAcls())
                .with(
                        context.config.security().hasLogins()
                                ? new UserHandlers(
                                        new Users(this::image, this::store, context.clock),
                                        configured,
                                        hasExternalUsers)
                                : new WithoutUsers())
                .with(new QuotaHandlers(this::image, this::store));
    }

    private SecurityImage image() {
        return metadata.image().security();
    }

    private CompletableFuture<?> store(SecurityChange change) {
        return metadata.submit(new MetadataCommand.ChangeSecurity(change));
    }
}
