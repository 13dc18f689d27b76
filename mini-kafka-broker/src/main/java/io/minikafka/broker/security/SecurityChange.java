package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A change of users, permissions or quotas. Applying it is pure, and changes nothing the second time. */
public sealed interface SecurityChange {
    /**
     * Returns the image with this change.
     *
     * @throws BrokerException if the image does not allow the change
     */
    SecurityImage applyTo(SecurityImage image);

    /**
     * Adds or changes a user.
     *
     * @param replaces the password version of the user that it changes; 0 to add one. So of two changes at once, one fails
     * @param acls that come with him
     */
    record PutUser(UserImage user, long replaces, List<Acl> acls) implements SecurityChange {
        @Override
        public SecurityImage applyTo(SecurityImage image) {
            UserImage existing = image.users().get(user.name());
            if (user.equals(existing)) {
                return image;
            }
            if (existing != null && replaces == 0) {
                throw BrokerException.ofElement(
                        ErrorCode.DUPLICATE_RESOURCE, "user " + user.name() + " already exists");
            }
            if (replaces != (existing == null ? 0 : existing.passwordVersion())) {
                throw BrokerException.ofElement(
                        ErrorCode.INVALID_UPDATE_VERSION,
                        "user " + user.name()
                                + " has just been changed or removed by somebody else; look, and try again");
            }
            return new PutAcls(acls).applyTo(image).withUsers(with(image.users(), user.name(), user));
        }
    }

    /** Removes a user with their tokens. Their ACLs need a change of their own. */
    record RemoveUser(String name) implements SecurityChange {
        @Override
        public SecurityImage applyTo(SecurityImage image) {
            Map<String, TokenImage> tokens = new HashMap<>(image.tokens());
            tokens.values().removeIf(token -> token.user().equals(name));
            return image.withUsers(without(image.users(), name)).withTokens(tokens);
        }
    }

    /** Adds a token, and removes those that have expired before it was made. */
    record PutToken(TokenImage token) implements SecurityChange {
        @Override
        public SecurityImage applyTo(SecurityImage image) {
            image.existing(token.user()); // or the token would belong to a later user of this name
            Map<String, TokenImage> tokens = with(image.tokens(), token.id(), token);
            tokens.values().removeIf(known -> known.isExpired(token.createdMs()));
            return image.withTokens(tokens);
        }
    }

    record RemoveToken(String id) implements SecurityChange {
        @Override
        public SecurityImage applyTo(SecurityImage image) {
            return image.withTokens(without(image.tokens(), id));
        }
    }

    record PutAcls(List<Acl> acls) implements SecurityChange {
        @Override
        public SecurityImage applyTo(SecurityImage image) {
            Set<Acl> changed = new HashSet<>(image.acls());
            changed.addAll(acls);
            return image.withAcls(changed);
        }
    }

    record RemoveAcls(List<Acl> acls) implements SecurityChange {
        @Override
        public SecurityImage applyTo(SecurityImage image) {
            Set<Acl> changed = new HashSet<>(image.acls());
            acls.forEach(changed::remove);
            return image.withAcls(changed);
        }
    }

    /**
     * Changes single quotas of an entity. The others stay, which somebody else may be changing.
     *
     * @param quotas empty where the entity loses its quota
     */
    record ChangeQuotas(QuotaEntity entity, Map<String, Optional<Double>> quotas) implements SecurityChange {
        @Override
        public SecurityImage applyTo(SecurityImage image) {
            Map<String, Double> changed = new HashMap<>(image.quotas().getOrDefault(entity, Map.of()));
            quotas.forEach((name, quota) ->
                    quota.ifPresentOrElse(value -> changed.put(name, value), () -> changed.remove(name)));
            return image.withQuotas(
                    changed.isEmpty()
                            ? without(image.quotas(), entity)
                            : with(image.quotas(), entity, Map.copyOf(changed)));
        }
    }

    /** Ends a console session. */
    record LogOut(Logouts.Session session) implements SecurityChange {
        @Override
        public SecurityImage applyTo(SecurityImage image) {
            return new SecurityImage(
                    image.cookieKey(),
                    image.users(),
                    image.tokens(),
                    image.acls(),
                    image.quotas(),
                    image.logouts().with(session));
        }
    }

    /** Sets the key with which the brokers sign cookies, unless there is one. */
    record PutCookieKey(String key) implements SecurityChange {
        @Override
        public SecurityImage applyTo(SecurityImage image) {
            return image.cookieKey().isEmpty() ? image.withCookieKey(key) : image;
        }

        @Override
        public String toString() {
            return "PutCookieKey[hidden]";
        }
    }

    private static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
        Map<K, V> changed = new HashMap<>(map);
        changed.put(key, value);
        return changed;
    }

    private static <K, V> Map<K, V> without(Map<K, V> map, K key) {
        Map<K, V> changed = new HashMap<>(map);
        changed.remove(key);
        return changed;
    }
}
