package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.security.AclAuthorizer;
import io.minikafka.broker.security.Audit;
import io.minikafka.broker.security.Identity;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternMatch;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.junit.jupiter.api.Test;

/** Asks our authorizer and Apache Kafka's the same questions about the same random ACLs. */
final class AclRulesTest {
    private static final int SEEDS = 300;

    private static final org.apache.kafka.common.resource.PatternType LITERAL =
            org.apache.kafka.common.resource.PatternType.LITERAL;
    private static final int QUESTIONS = 100;
    private static final String SUPER_USER = "User:root";
    private static final List<String> CLIENTS = List.of("User:ann", "User:bob", SUPER_USER);
    private static final List<String> PRINCIPALS = List.of("User:ann", "User:bob", SUPER_USER, Acl.EVERYBODY);
    private static final List<String> HOSTS = List.of("127.0.0.1", "10.0.0.1", "0:0:0:0:0:0:0:1");
    private static final List<AclOperation> ASKED =
            List.of(AclOperation.values()).subList(1, AclOperation.values().length);

    private Random random = new Random(0);

    @Test
    void saysWhatKafkaSays() throws IOException {
        try (Metrics metrics = new Metrics();
                StandardAuthorizer kafkas = new StandardAuthorizer()) {
            kafkas.withPluginMetrics(new PluginMetricsImpl(metrics, Map.of()));
            Seeds.range(SEEDS).forEach(seed -> {
                random = new Random(seed);
                boolean allowsWithoutAcls = random.nextBoolean();
                Set<Acl> acls = Stream.generate(this::randomAcl)
                        .limit(random.nextInt(20))
                        .collect(Collectors.toSet());
                kafkas.configure(Map.of(
                        StandardAuthorizer.SUPER_USERS_CONFIG,
                        SUPER_USER,
                        StandardAuthorizer.ALLOW_EVERYONE_IF_NO_ACL_IS_FOUND_CONFIG,
                        allowsWithoutAcls));
                kafkas.loadSnapshot(
                        acls.stream().collect(Collectors.toMap(acl -> Uuid.randomUuid(), AclRulesTest::toKafka)));
                kafkas.completeInitialLoad();
                AclAuthorizer ours = new AclAuthorizer(
                        Set.of(SUPER_USER), allowsWithoutAcls, new Audit(Instant::now, System::nanoTime));
                ours.update(new SecurityImage("", Map.of(), Map.of(), acls, Map.of()), Map.of());

                String state = seed + ", allowed without ACLs: " + allowsWithoutAcls + ", " + acls;
                for (int i = 0; i < QUESTIONS; i++) {
                    ask(ours, kafkas, state);
                }
            });
        }
    }

    private void ask(AclAuthorizer ours, StandardAuthorizer kafkas, String seed) throws IOException {
        String principal = any(CLIENTS);
        String host = any(HOSTS);
        AclOperation operation = any(ASKED);
        ResourceType type = any(List.of(ResourceType.values()));
        String name = randomName(6);
        Client client = new Client(principal, host);
        Action action =
                new Action(toKafka(operation), new ResourcePattern(toKafka(type), name, LITERAL), 1, false, false);
        Supplier<String> question =
                () -> String.join(" ", principal, "from", host, operation + " " + type, name) + "? Seed " + seed;

        boolean answer = ours.allows(principal, host, operation, type, name);

        assertThat(answer)
                .as(question)
                .isEqualTo(isAllowed(kafkas.authorize(client, List.of(action)).get(0)));
        assertThat(ours.explain(new Identity(principal), host, operation, type, name).allowed)
                .as(question)
                .isEqualTo(answer);
        if (operation != AclOperation.DESCRIBE && operation != AclOperation.DESCRIBE_CONFIGS) {
            // Kafka forgets here that others include these two; its broker does not ask for them.
            assertThat(ours.allowsAny(principal, host, operation, type))
                    .as(() -> "any: " + question.get())
                    .isEqualTo(isAllowed(kafkas.authorizeByResourceType(client, toKafka(operation), toKafka(type))));
        }
    }

    @Test
    void filtersFindWhatThoseOfKafkaFind() {
        Seeds.range(100 * SEEDS).forEach(seed -> {
            random = new Random(seed);
            Acl acl = randomAcl();
            Acl wanted = randomAcl();
            PatternMatch pattern = any(List.of(PatternMatch.values()));
            AclFilter filter = new AclFilter(
                    sometimes(wanted.type),
                    pattern,
                    sometimes(wanted.name),
                    sometimes(wanted.principal),
                    sometimes(wanted.host),
                    sometimes(wanted.operation),
                    sometimes(wanted.permission));
            AclBindingFilter kafkas = new AclBindingFilter(
                    new ResourcePatternFilter(
                            filter.type
                                    .map(AclRulesTest::toKafka)
                                    .orElse(org.apache.kafka.common.resource.ResourceType.ANY),
                            filter.name.orElse(null),
                            org.apache.kafka.common.resource.PatternType.fromCode(pattern.code)),
                    new AccessControlEntryFilter(
                            filter.principal.orElse(null),
                            filter.host.orElse(null),
                            filter.operation
                                    .map(AclRulesTest::toKafka)
                                    .orElse(org.apache.kafka.common.acl.AclOperation.ANY),
                            filter.permission
                                    .map(permission -> AclPermissionType.fromCode(permission.code))
                                    .orElse(AclPermissionType.ANY)));

            assertThat(filter.matches(acl))
                    .as("seed %d: %s finds %s", seed, kafkas, acl)
                    .isEqualTo(kafkas.matches(toKafka(acl).toBinding()));
        });
    }

    private <T> Optional<T> sometimes(T value) {
        return random.nextInt(4) == 0 ? Optional.of(value) : Optional.empty();
    }

    private static boolean isAllowed(AuthorizationResult result) {
        return result == AuthorizationResult.ALLOWED;
    }

    private Acl randomAcl() {
        PatternType pattern = any(List.of(PatternType.values()));
        return new Acl(
                any(List.of(ResourceType.values())),
                pattern,
                pattern == PatternType.LITERAL && random.nextInt(4) == 0 ? Acl.ANY : randomName(4),
                any(PRINCIPALS),
                random.nextBoolean() ? Acl.ANY : any(HOSTS),
                any(List.of(AclOperation.values())),
                random.nextInt(3) == 0 ? AclPermission.DENY : AclPermission.ALLOW);
    }

    private String randomName(int maxLength) {
        return random.ints(1 + random.nextInt(maxLength), 'a', 'c')
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static StandardAcl toKafka(Acl acl) {
        return new StandardAcl(
                toKafka(acl.type),
                acl.name,
                org.apache.kafka.common.resource.PatternType.fromCode(acl.pattern.code),
                acl.principal,
                acl.host,
                toKafka(acl.operation),
                AclPermissionType.fromCode(acl.permission.code));
    }

    private static org.apache.kafka.common.acl.AclOperation toKafka(AclOperation operation) {
        return org.apache.kafka.common.acl.AclOperation.fromCode(operation.code);
    }

    private static org.apache.kafka.common.resource.ResourceType toKafka(ResourceType type) {
        return org.apache.kafka.common.resource.ResourceType.fromCode(type.code);
    }

    /** Who asks. */
    private record Client(KafkaPrincipal principal, InetAddress clientAddress) implements AuthorizableRequestContext {
        Client(String principal, String host) throws UnknownHostException {
            this(
                    new KafkaPrincipal(KafkaPrincipal.USER_TYPE, principal.substring("User:".length())),
                    InetAddress.getByName(host));
        }

        @Override
        public String listenerName() {
            return "";
        }

        @Override
        public SecurityProtocol securityProtocol() {
            return SecurityProtocol.SASL_SSL;
        }

        @Override
        public int requestType() {
            return 0;
        }

        @Override
        public int requestVersion() {
            return 0;
        }

        @Override
        public String clientId() {
            return "";
        }

        @Override
        public int correlationId() {
            return 0;
        }
    }
}
