package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Map;
import java.util.Set;

/**
 * Users, permissions and quotas at one moment. Immutable.
 *
 * @param cookieKey with which all brokers sign the cookies of the console, in Base64; empty until there is a user
 * @param users by name
 * @param tokens by id
 * @param quotas by Kafka's names, such as {@code producer_byte_rate}
 */
public record SecurityImage(
        String cookieKey,
        Map<String, UserImage> users,
        Map<String, TokenImage> tokens,
        Set<Acl> acls,
        Map<QuotaEntity, Map<String, Double>> quotas,
        Logouts logouts) {
    public static final SecurityImage EMPTY = new SecurityImage("", Map.of(), Map.of(), Set.of(), Map.of());

    public SecurityImage {
        users = Map.copyOf(users);
        tokens = Map.copyOf(tokens);
        acls = Set.copyOf(acls);
        quotas = Map.copyOf(quotas);
    }

    /** Without logouts. */
    public SecurityImage(
            String cookieKey,
            Map<String, UserImage> users,
            Map<String, TokenImage> tokens,
            Set<Acl> acls,
            Map<QuotaEntity, Map<String, Double>> quotas) {
        this(cookieKey, users, tokens, acls, quotas, Logouts.NONE);
    }

    /**
     * The user of this name.
     *
     * @throws BrokerException {@link ErrorCode#RESOURCE_NOT_FOUND} if there is none
     */
    public UserImage existing(String user) {
        UserImage found = users.get(user);
        if (found == null) {
            throw BrokerException.ofElement(ErrorCode.RESOURCE_NOT_FOUND, "there is no user " + user);
        }
        return found;
    }

    SecurityImage withCookieKey(String key) {
        return new SecurityImage(key, users, tokens, acls, quotas, logouts);
    }

    SecurityImage withUsers(Map<String, UserImage> changed) {
        return new SecurityImage(cookieKey, changed, tokens, acls, quotas, logouts);
    }

    SecurityImage withTokens(Map<String, TokenImage> changed) {
        return new SecurityImage(cookieKey, users, changed, acls, quotas, logouts);
    }

    SecurityImage withAcls(Set<Acl> changed) {
        return new SecurityImage(cookieKey, users, tokens, changed, quotas, logouts);
    }

    SecurityImage withQuotas(Map<QuotaEntity, Map<String, Double>> changed) {
        return new SecurityImage(cookieKey, users, tokens, acls, changed, logouts);
    }

    public boolean hasGroupAcls() {
        return acls.stream().anyMatch(Acl::isForGroup);
    }

    public boolean isEmpty() {
        return cookieKey.isEmpty() && users.isEmpty() && tokens.isEmpty() && acls.isEmpty() && quotas.isEmpty();
    }

    /** Whether nothing was changed between the two. Java would need 20 ms for the first call of {@code equals}. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isSame(SecurityImage other) {
        return this == other;
    }

    @Override
    public String toString() {
        return users.size() + " users, " + acls.size() + " ACLs";
    }
}
