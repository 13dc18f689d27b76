package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PrincipalMappingTest {
    /** The examples of Apache Kafka's documentation. */
    @ParameterizedTest
    @CsvSource({
        "'CN=serviceuser,OU=ServiceUsers,O=Unknown,L=Unknown,ST=Unknown,C=Unknown', serviceuser",
        "'CN=adminUser,OU=Admin,O=Unknown,L=Unknown,ST=Unknown,C=Unknown', adminuser@admin",
        "'CN=Somebody', 'CN=Somebody'"
    })
    void theFirstRuleThatFitsCounts(String distinguishedName, String user) {
        PrincipalMapping names = PrincipalMapping.parse("RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/,"
                + " RULE:^CN=(.*?),OU=(.*?),O=(.*?),L=(.*?),ST=(.*?),C=(.*?)$/$1@$2/L, DEFAULT");

        assertThat(names.nameOf(distinguishedName)).contains(user);
    }

    @Test
    void withoutARuleThatFitsThereIsNoUser() {
        assertThat(PrincipalMapping.parse("RULE:CN=(a+)/$1/U").nameOf("CN=b")).isEmpty();
        assertThat(PrincipalMapping.parse("RULE:CN=(a+)/$1/U").nameOf("CN=aa")).contains("AA");
    }

    @ParameterizedTest
    @CsvSource({"DEFAULT, ''", "'RULE:CN=(.*),O=A/$1/', 'CN=,O=A'", "RULE:CN=(.*)/$1/U, CN=anonymous"})
    void anEmptyNameAndThatOfAnonymousClientsAreNoUserNames(String rules, String subject) {
        assertThat(PrincipalMapping.parse(rules).nameOf(subject)).isEmpty();
    }

    @Test
    void aRuleCanSpellOutAnyName() {
        assertThat(PrincipalMapping.parse("RULE:.*/ANONYMOUS/").nameOf("CN=a")).contains("ANONYMOUS");
        assertThat(PrincipalMapping.parse("RULE:^$/workload/,DEFAULT").nameOf(""))
                .contains("workload");
    }

    @ParameterizedTest
    @CsvSource({"$2, true", "${b}, true", "$, true", "$x, true", "$1, false", "$12, false", "${a}, false", "\\$2, false"
    })
    void aReplacementThatCannotBeAppliedIsFoundWithoutACertificate(String replacement, boolean isDefective) {
        PrincipalMapping mapping = PrincipalMapping.parse("RULE:^O=x$/x/,RULE:^CN=(?<a>.+)$/" + replacement + "/");

        assertThat(mapping.defect().isPresent()).isEqualTo(isDefective);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RULE:a", "RULE:a/b", "RULE:a/b/X", "default", "DEFAULT RULE:a/b/", "RULE:(/b/"})
    void whatIsNoRuleIsRefused(String text) {
        assertThatThrownBy(() -> PrincipalMapping.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
