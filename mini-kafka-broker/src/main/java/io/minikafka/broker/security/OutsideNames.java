package io.minikafka.broker.security;

import io.minikafka.broker.security.SecurityConfig.Authorization;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.UserNames;
import io.netty.channel.Channel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Keeps identity providers and certificate authorities from naming the broker's own users. A token is no stored or listener user,
 * and no other client of any listener. A certificate may share the ACLs of one, as in Kafka. It needs {@code super.users} for the name of an administrator, and with
 * {@code authorization=off} for that of any stored user, whose password it could change.
 *
 * <p>Threads: any. Event loops add and remove connections, hence the concurrent map.
 */
public final class OutsideNames {
    private final Set<String> superUsers;
    private final Authorization authorization;
    private final List<SaslConfig> listeners;
    private final Set<String> clients; // principals
    private final Map<Channel, String> certified = new ConcurrentHashMap<>();
    private volatile SecurityImage image = SecurityImage.EMPTY; // written by the thread that applies metadata

    /** Takes the listeners that have logins. */
    public OutsideNames(Set<String> superUsers, Authorization authorization, List<SaslConfig> listeners) {
        this.superUsers = superUsers;
        this.authorization = authorization;
        this.listeners = listeners;
        this.clients = listeners.stream()
                .flatMap(sasl -> sasl.provider().stream())
                .flatMap(JwtConfig::principalsOfClients)
                .collect(Collectors.toSet());
    }

    /** Where no password works, an entry of {@code super.users} can only mean the provider's user, who may be the last administrator. */
    boolean allowsToken(Identity user, SecurityImage now) {
        String name = UserNames.read(user.principal());
        return now.users().containsKey(name)
                ? superUsers.contains(user.principal()) && listeners.stream().noneMatch(SaslConfig::takesPasswords)
                : listeners.stream().allMatch(sasl -> sasl.passwordOf(name).isEmpty());
    }

    boolean isOfClient(Identity user) {
        return clients.contains(user.principal());
    }

    boolean allowsCertificate(String user) {
        UserImage stored = image.users().get(user);
        boolean isTaken = stored != null && (stored.admin() || authorization == Authorization.OFF);
        return !isTaken || superUsers.contains(Acl.principal(user));
    }

    /** Closes the connection when its certificate is no longer allowed. */
    void keep(Channel channel, String user) {
        certified.put(channel, user);
        channel.closeFuture().addListener(closed -> certified.remove(channel));
        closeIfRefused(channel, user); // the users may have changed since the check
    }

    /** Call it before the authorizer learns of the users. */
    public void update(SecurityImage now) {
        image = now;
        certified.forEach(this::closeIfRefused);
    }

    private void closeIfRefused(Channel channel, String user) {
        if (!allowsCertificate(user)) {
            channel.close();
        }
    }
}
