package io.minikafka.broker.security;

import io.minikafka.broker.security.SecurityConfig.Authorization;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Secret;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The user admin, who adds all others. His password is in a file that only the owner of the data folder can read.
 *
 * <p>Threads: the one that starts the broker.
 */
public record FirstUser(Users users, FileSystem files, Path folder) {
    public static final String NAME = "admin";

    private static final Logger LOG = LoggerFactory.getLogger(FirstUser.class);
    private static final String FILE = "admin-password";
    private static final String NEXT = "admin-password.next";
    private static final int COOKIE_KEY_BYTES = 32;

    /** Where his password is, until somebody deletes the file. */
    public static Path passwordFile(Path dataFolder) {
        return dataFolder.resolve(FILE);
    }

    /** The password that the next start of the broker gives to admin. */
    public static Path nextPasswordFile(Path dataFolder) {
        return dataFolder.resolve(NEXT);
    }

    /** Adds admin if nobody could manage the users, or gives admin the next password if there is one. */
    public void prepare(SecurityConfig config) throws IOException {
        try {
            if (users.image().cookieKey().isEmpty()) {
                byte[] key = new byte[COOKIE_KEY_BYTES];
                new SecureRandom().nextBytes(key);
                users.change(new SecurityChange.PutCookieKey(Base64.getEncoder().encodeToString(key)))
                        .join();
            }
            if (files.exists(nextPasswordFile(folder))) {
                reset();
            } else if (users.image().users().isEmpty()) {
                add(config.adminPassword());
            } else if (!isManaged(config, users.image())) {
                requireAdministrator(config, users.image(), files, folder);
                addAgain();
            }
        } catch (CompletionException e) {
            throw BrokerException.of(e);
        }
    }

    /** Throws if nobody could manage the users, even after {@link #prepare}. */
    public static void requireAdministrator(SecurityConfig config, SecurityImage image, FileSystem files, Path folder) {
        if (image.users().containsKey(NAME) && !isManaged(config, image) && !files.exists(nextPasswordFile(folder))) {
            throw new ConfigException(
                    "no user is an administrator, not even " + NAME + ", so nobody could manage users;"
                            + " name one with super.users=User:NAME, or run mini-kafka broker reset-admin");
        }
    }

    /** Earlier releases let every user manage the others unless ACLs were asked for, so no administrator may be left. */
    private static boolean isManaged(SecurityConfig config, SecurityImage image) {
        return config.authorization() == Authorization.NONE
                || config.authorization() == Authorization.ACL
                || !config.superUsers().isEmpty()
                || image.users().values().stream().anyMatch(UserImage::admin)
                || (config.hasAcls() && image.acls().stream().anyMatch(FirstUser::allowsGrants));
    }

    private void addAgain() throws IOException {
        add(Optional.empty()); // admin.password may be the password of the user who was removed
        LOG.warn(
                "No user was an administrator, so {} was added again, with the password in {}",
                NAME,
                passwordFile(folder));
    }

    private static boolean allowsGrants(Acl acl) {
        return acl.type == ResourceType.CLUSTER
                && acl.permission == AclPermission.ALLOW
                && (acl.operation == AclOperation.ALTER || acl.operation == AclOperation.ALL);
    }

    private void reset() throws IOException {
        String next = new String(files.read(nextPasswordFile(folder)), StandardCharsets.UTF_8);
        users.resetAdmin(NAME, new Secret(next.strip())).join();
        files.rename(nextPasswordFile(folder), passwordFile(folder));
        files.syncFolder(folder);
        LOG.warn("User {} has a new password, which is in {}", NAME, passwordFile(folder));
    }

    private void add(Optional<Secret> chosen) throws IOException {
        Secret password = chosen.orElseGet(Users::randomPassword);
        if (chosen.isEmpty()) {
            files.replace(passwordFile(folder), (password.value() + "\n").getBytes(StandardCharsets.UTF_8));
        }
        try {
            users.add(NAME, true, Optional.of(password), List.of()).join();
        } catch (CompletionException e) {
            if (BrokerException.of(e).code() != ErrorCode.DUPLICATE_RESOURCE) {
                throw e; // the user may be stored nevertheless, so the file stays
            }
            if (chosen.isEmpty()) { // another broker of the cluster was first
                files.delete(passwordFile(folder));
            }
        }
    }
}
