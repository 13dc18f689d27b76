package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jose4j.json.JsonUtil;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class IdentityClaimsTest {
    private static Identity read(String claim, String fields) throws JoseException {
        return new IdentityClaims("sub", Optional.of(claim))
                .read(JsonUtil.parseJson("{\"sub\":\"ann\"," + fields + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            groups                    | "groups":["b","a","b"]                             | [Group:a, Group:b]
            groups                    | "groups":"a b"                                     | [Group:a b]
            groups                    | "groups":["/a/b/c","/a"]                           | [Group:/a, Group:/a/b, Group:/a/b/c]
            groups                    | "groups":["a/b","/c~/d/e"]                         | [Group:/c~/d, Group:/c~/d/e, Group:a/b]
            groups                    | "groups":[]                                        | []
            groups                    | "groups":["User:root"]                             | [Group:User:root]
            realm_access.roles        | "realm_access":{"roles":["a"]}                     | [Group:a]
            access.my.app.roles       | "access":{"my":{},"my.app":{"roles":["a"]}}        | [Group:a]
            https://example.com/roles | "https://example.com/roles":["a"]                  | [Group:a]
            roles                     | "roles":["a"],"_claim_names":{"groups":"src1"}     | [Group:a]
            roles                     | "roles":["a"],"hasgroups":true                     | [Group:a]
            """)
    void theClaimNamesTheGroups(String claim, String fields, String groups) throws JoseException {
        assertThat(read(claim, fields).groups()).hasToString(groups);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            groups             | "roles":["a"]                                    | give each user at least one group
            groups             | "groups":null                                    | it has no claim groups
            realm_access.roles | "realm_access":{}                                | it has no claim realm_access.roles
            realm_access.roles | "realm_access":["a"]                             | it has no claim realm_access.roles
            groups             | "_claim_names":{"groups":"src1"}                 | has left out its claim groups
            groups             | "groups":["a"],"_claim_names":{"groups":"src1"}  | has left out its claim groups
            a.b                | "a":{"b":["a"]},"_claim_names":{"a":"src1"}      | has left out its claim a.b
            groups             | "groups":[],"hasgroups":true                     | has left out its claim groups
            groups             | "groups":["a",7]                                 | neither a text nor a list of texts
            groups             | "groups":["a",null]                              | neither a text nor a list of texts
            realm_access       | "realm_access":{"roles":["a"]}                   | a dot before the name of a nested claim
            """)
    void aTokenThatMayLackGroupsIsRefused(String claim, String fields, String reason) {
        assertThatThrownBy(() -> read(claim, fields))
                .hasMessageContaining(reason)
                .matches(e -> BrokerException.of(e).code() == ErrorCode.SASL_AUTHENTICATION_FAILED);
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    @Test
    void theGroupsHaveLimitsAndAreNeverCut() {
        GroupsClaim claim = new GroupsClaim("g");
        String longest = "é".repeat(GroupsClaim.MAX_BYTES / 2);

        assertThat(claim.read(Map.of("g", numbers(GroupsClaim.MAX_GROUPS)))).hasSize(GroupsClaim.MAX_GROUPS);
        assertThat(claim.read(Map.of("g", longest))).containsExactly(longest);
        for (List<String> more :
                List.of(numbers(GroupsClaim.MAX_GROUPS + 1), List.of("/a".repeat(200)), List.of(longest, "a"))) {
            assertThatThrownBy(() -> claim.read(Map.of("g", more))).hasMessageContaining("allowed: 1000 groups");
        }
    }

    @Test
    void withoutTheSettingNobodyHasGroups() {
        Identity read = new IdentityClaims("sub", Optional.empty())
                .read(Map.of("sub", "Group:a", "groups", List.of("a"), "hasgroups", true));

        assertThat(read).isEqualTo(new Identity("User:Group:a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "a b", "a,b", "a+b", "%2C", "%", "Group:a", "/ü\n", ""})
    void anotherBrokerGetsTheSameUserWhateverTheNamesContain(String name) {
        for (List<String> groups : List.of(List.<String>of(), List.of(name), List.of(name, "other"))) {
            Access sent = new Access(Identity.of(name, groups), "0:0:0:0:0:0:0:1", Authorizer.OFF);

            Access received = Access.of(sent.user(), Authorizer.OFF).orElseThrow();

            assertThat(received.identity()).isEqualTo(sent.identity());
            assertThat(received.host()).isEqualTo(sent.host());
            assertThat(sent.user().contains(" "))
                    .as("whether a release without groups accepts it")
                    .isEqualTo(groups.isEmpty());
        }
    }
}
