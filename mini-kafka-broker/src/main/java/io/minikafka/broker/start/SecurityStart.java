package io.minikafka.broker.start;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.config.ListenerCertificates;
import io.minikafka.broker.config.ListenerConfig;
import io.minikafka.broker.handler.LoginHandler;
import io.minikafka.broker.metadata.DeadLetterSources;
import io.minikafka.broker.metadata.LocalMetadata;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metrics.QuotaMetrics;
import io.minikafka.broker.request.ChangeAudit;
import io.minikafka.broker.security.AclAuthorizer;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.broker.security.FirstUser;
import io.minikafka.broker.security.JsonWebTokens;
import io.minikafka.broker.security.JwtConfig;
import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.security.Logins;
import io.minikafka.broker.security.OidcConfig;
import io.minikafka.broker.security.OidcProvider;
import io.minikafka.broker.security.ProviderCalls;
import io.minikafka.broker.security.Quotas;
import io.minikafka.broker.security.SecurityChange;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.security.SingleSignOn;
import io.minikafka.broker.security.Users;
import io.minikafka.broker.security.UsersOnly;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.tls.ClusterKey;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.common.api.ConfiguredUser;
import io.minikafka.common.formats.SiblingJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives the broker users, if the settings want it. Only then are their classes loaded. */
public final class SecurityStart {
    private static final Duration PROVIDER_PATIENCE = Duration.ofSeconds(5);

    private final StartContext context;
    private final SecurityConfig config;
    private final AclAuthorizer acls; // null with authorization=off
    private final Authorizer authorizer;
    private final LoginPolicy policy;
    private Optional<Logins> logins = Optional.empty();

    /** Until {@link #serve}, nobody can log in. */
    SecurityStart(StartContext context) {
        this.context = context;
        config = context.config.security();
        acls = config.hasAcls()
                ? new AclAuthorizer(config.superUsers(), config.allowsWithoutAcls(), context.audit())
                : null;
        Authorizer users = acls == null ? Authorizer.OFF : acls;
        authorizer = context.clusterKey().isPresent() ? new UsersOnly(users) : users;
        policy = context.logins.isOpen()
                ? new LoginPolicy(
                        authorizer, config.hasLogins(), context.config.cluster().isPresent())
                : context.logins;
    }

    /**
     * Adds the handlers for users and logins.
     *
     * @param atStart makes a change of the metadata and waits for it; it may repeat the change
     */
    void serve(DataFolder folder, MetadataStore metadata, Consumer<Supplier<CompletableFuture<?>>> atStart)
            throws IOException {
        if (config.hasLogins() || config.hasAcls()) {
            follow(metadata, context.outsideNames()::update);
        }
        if (acls != null) {
            follow(metadata, context.audit().refusals()::update);
            follow(
                    metadata,
                    (before, after) -> false,
                    image -> acls.update(image.security(), DeadLetterSources.all(image)));
        }
        if (config.hasLogins()) {
            logins = Optional.of(logins(metadata));
            addFirstUser(folder, metadata, atStart);
        }
        new AccessStart(context, metadata)
                .serve(Optional.ofNullable(acls), configuredUsers(context.config), hasExternalUsers());
        Quotas quotas = new Quotas(System::nanoTime);
        follow(metadata, quotas::update);
        context.metrics.with(new QuotaMetrics(quotas));
        context.dispatcher.with(new LoginHandler(logins)).with(quotas);
        if (config.hasLogins() || config.hasAcls()) {
            context.dispatcher.with(new ChangeAudit(context.audit()));
        }
    }

    /** Fails as {@link #serve} would for the identity providers and the stored users. */
    void check(FileSystem files, MetadataImage stored) {
        if (config.hasLogins()) {
            Path folder = context.config.dataDir();
            logins(new LocalMetadata(files, folder.resolve("topics.json"), context.worker)); // never loaded or changed
            FirstUser.requireAdministrator(config, stored.security(), files, folder);
        }
    }

    /** Whether certificates or an identity provider can name users. */
    private boolean hasExternalUsers() {
        return context.config.listeners().all().stream()
                .anyMatch(listener -> listener.sasl().provider().isPresent()
                        || listener.sasl().signOn().isPresent()
                        || ListenerCertificates.areLogins(listener));
    }

    private static CompletableFuture<?> store(MetadataStore metadata, SecurityChange change) {
        return metadata.submit(new MetadataCommand.ChangeSecurity(change));
    }

    private Logins logins(MetadataStore metadata) {
        Logins started = new Logins(
                () -> metadata.image().security(),
                authorizer,
                context.outsideNames(),
                context.audit(),
                context.auth(),
                context.clock,
                System::nanoTime);
        context.config.listeners().all().stream()
                .flatMap(listener -> listener.sasl().provider().stream())
                .distinct()
                .forEach(provider -> started.with(provider, tokensOf(provider)));
        context.config.listeners().all().stream()
                .flatMap(listener -> listener.sasl().signOn().stream())
                .distinct()
                .forEach(provider -> started.add(provider, signOnAt(provider, started, metadata)));
        started.storeLogoutsWith(logOut -> store(metadata, logOut));
        follow(metadata, started::changed);
        return started;
    }

    /** Each provider has a thread, which the watchdog does not watch: one that hangs stops neither the others nor the broker. */
    private JsonWebTokens tokensOf(JwtConfig provider) {
        JsonWebTokens tokens =
                new JsonWebTokens(provider, context.clock, context.threads.start("mini-kafka-jwks"), PROVIDER_PATIENCE);
        tokens.refresh();
        Duration interval = JsonWebTokens.REFRESH_CHECK_INTERVAL;
        context.threads
                .periodic()
                .schedule("refresh the keys for tokens", tokens::refresh, context.auth(), interval, interval);
        context.securityProblems.add(tokens::problems);
        return tokens;
    }

    /** As with tokens, each provider has a thread that the watchdog does not watch. */
    private SingleSignOn signOnAt(OidcConfig provider, Logins logins, MetadataStore metadata) {
        OidcProvider.Opener opener = SiblingJar.services(
                        OidcProvider.Opener.class, "mini-kafka-oidc.jar", OidcConfig.ISSUER.name())
                .get(0);
        ProviderCalls calls =
                new ProviderCalls(provider, opener.open(provider), context.threads.start("mini-kafka-oidc"));
        calls.check();
        Duration interval = ProviderCalls.CHECK_INTERVAL;
        context.threads
                .periodic()
                .schedule("check the provider of single sign-on", calls::check, context.auth(), interval, interval);
        context.securityProblems.add(calls::problems);
        return new SingleSignOn(
                provider, calls, () -> metadata.image().security(), logins, context.audit(), context.clock);
    }

    /** Calls {@code listener} with the users, permissions and quotas of now, and after each change of them. */
    private static void follow(MetadataStore metadata, Consumer<SecurityImage> listener) {
        follow(
                metadata,
                (before, after) -> before.security().isSame(after.security()),
                image -> listener.accept(image.security()));
    }

    private static void follow(
            MetadataStore metadata,
            BiPredicate<MetadataImage, MetadataImage> isSame,
            Consumer<MetadataImage> listener) {
        Object lock = new Object(); // or this thread could undo a change that comes meanwhile
        Runnable update = () -> {
            synchronized (lock) {
                listener.accept(metadata.image());
            }
        };
        metadata.onChange((before, after) -> {
            if (!isSame.test(before, after)) {
                update.run();
            }
        });
        update.run();
    }

    /** What clients may do before they log in. */
    LoginPolicy policy() {
        return policy;
    }

    /** Empty with {@code authentication=off}. */
    Optional<Logins> logins() {
        return logins;
    }

    /** Clients trust all brokers by it. Only the key itself has to be on each machine. */
    private static String clusterCertificate(Path key) {
        Path certificate = ClusterKey.certificateOf(key);
        return Files.exists(certificate)
                ? "; TLS certificate " + certificate
                : "; TLS certificate " + certificate.getFileName() + ", made with " + key.getFileName();
    }

    /** For the first line of the broker: what an administrator needs to connect. */
    public static String hint(BrokerConfig config) {
        List<String> hints = new ArrayList<>();
        if (config.tls().mode() == TlsConfig.Mode.AUTO) {
            hints.add(config.tls()
                    .clusterKey()
                    .filter(key -> config.cluster().isPresent())
                    .map(SecurityStart::clusterCertificate)
                    .orElseGet(() -> "; TLS certificate "
                            + config.dataDir().resolve("tls").resolve("broker.pem")));
        }
        if (config.security().hasLogins()) {
            hints.add(adminHint(config));
        }
        return String.join("", hints);
    }

    /**
     * A user admin of a listener does not replace the stored one, whose password may still be valid there with SCRAM. The file stays
     * when that password is changed or the stored user is removed.
     */
    private static String adminHint(BrokerConfig config) {
        Path file = FirstUser.passwordFile(config.dataDir());
        ConfiguredUser admin = configuredUsers(config).get(FirstUser.NAME);
        if (admin == null) {
            return Files.exists(file) ? "; user admin, password in " + file : "";
        }
        return "; user admin has a password in " + admin.origin()
                + (Files.exists(file)
                        ? ", and, unless it was changed or removed, another one for SCRAM and other listeners in "
                                + file
                        : "");
    }

    /** The users of all listeners, in the order of their names. */
    private static Map<String, ConfiguredUser> configuredUsers(BrokerConfig config) {
        Map<String, List<String>> listeners = new HashMap<>();
        for (ListenerConfig listener : config.listeners().all()) {
            for (String user : listener.sasl().userNames()) {
                listeners
                        .computeIfAbsent(user, name -> new ArrayList<>())
                        .add(listener.sasl().listener());
            }
        }
        Map<String, ConfiguredUser> users = new TreeMap<>();
        listeners.forEach((user, names) -> users.put(user, new ConfiguredUser(user, names)));
        return users;
    }

    private void addFirstUser(
            DataFolder folder, MetadataStore metadata, Consumer<Supplier<CompletableFuture<?>>> atStart)
            throws IOException {
        // The very same change is repeated: another password could replace one that was stored without an answer.
        Users first = new Users(
                () -> metadata.image().security(),
                change ->
                        CompletableFuture.runAsync(() -> atStart.accept(() -> store(metadata, change)), Runnable::run),
                context.clock);
        new FirstUser(first, folder.files(), folder.path()).prepare(config);
    }
}
