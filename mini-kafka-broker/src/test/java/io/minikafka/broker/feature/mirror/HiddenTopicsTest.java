package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class HiddenTopicsTest {

    private static final List<String> NAMES =
            List.of("a", "b", "A", "aa", "ab", "ba", "bb", "a.b", "aab", "aba", "bab");
    private static final List<String> PIECES = List.of(
            "a",
            "b",
            "a",
            "b",
            "a?",
            "b*",
            "a+",
            "a{0,1}",
            ".",
            ".*",
            "\\.",
            "|",
            "(a|b)",
            "(a|)",
            "((a|b)|b)+",
            "(a(b|a))?",
            "[ab]",
            "[|(]?",
            "\\|?",
            "(?i)",
            "^",
            "$");

    @Test
    void aUserWhoPassesAllProbesSeesEveryMatchingTopic() {
        Random random = new Random(Seeds.one());
        for (int round = 0; round < 5_000; round++) {
            String pattern = random.ints(random.nextInt(4), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());
            List<Acl> acls = random.ints(random.nextInt(5), 0, NAMES.size())
                    .mapToObj(name -> acl(
                            random.nextInt(3) == 0 ? AclPermission.DENY : AclPermission.ALLOW,
                            List.of("*", NAMES.get(name), NAMES.get(name) + "*").get(random.nextInt(3))))
                    .toList();

            if (HiddenTopics.probes(pattern, acls).stream().allMatch(allowedBy(acls))) {
                assertThat(NAMES.stream().filter(TopicCopy.isWanted(pattern)))
                        .as("%s with %s", pattern, acls)
                        .allMatch(allowedBy(acls));
            }
        }
    }

    @Test
    void aMirrorOfSomeTopicsNeedsNoPermissionForTheOthers() {
        List<Acl> acls = List.of(
                acl(AclPermission.ALLOW, "shop.*"),
                acl(AclPermission.ALLOW, "orders"),
                acl(AclPermission.DENY, "shop.secret"),
                acl(AclPermission.DENY, "orders2*"));

        assertThat(HiddenTopics.probes("^orders$|shop\\.(eu|us)-[0-9]+", acls))
                .hasSize(3)
                .allMatch(allowedBy(acls));
    }

    private static Acl acl(AclPermission permission, String names) {
        return Acl.of(permission, "User:mirror", "*", AclOperation.DESCRIBE, ResourceType.TOPIC, names);
    }

    private static Predicate<String> allowedBy(List<Acl> acls) {
        return name -> acls.stream()
                .filter(acl -> acl.pattern == PatternType.PREFIXED
                        ? name.startsWith(acl.name)
                        : acl.name.equals("*") || acl.name.equals(name))
                .map(acl -> acl.permission)
                .collect(Collectors.toSet())
                .equals(Set.of(AclPermission.ALLOW));
    }
}
