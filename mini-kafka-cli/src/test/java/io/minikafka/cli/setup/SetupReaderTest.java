package io.minikafka.cli.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.admin.ClientQuotas;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SetupReaderTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private Setup read(String text) {
        Problems problems = new Problems("f");
        Setup setup = new SetupReader(problems, new Plan.Options(false, false, false)).read(text);
        problems.requireNone(new Streams(
                InputStream.nullInputStream(),
                new Output(printed, false),
                new PrintStream(printed, true, UTF_8),
                Terminals.NONE,
                new Interrupts()));
        return setup;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '=', quoteCharacter = '`', textBlock = """
            topic: = f:1: the file has the unknown key 'topic'; did you mean topics?
            topics:| a:| a: = f:3: a is also in line 2
            topics:| - name: a = f:1: topics is a list
            topics:| a:|  partitions: 1.000 = f:3: partitions is '1.000'
            topics:| a:|  configs:|   retention.ms: = f:4: retention.ms has no value
            topics:| a:|  partitions:\u00a06|  configs: = line 3 has a no-break space
            topics:|---|queues: = f:2: invalid YAML
            topics: !include {} = f:1: topics has a YAML tag
            users:| a:|  password: hunter2hunter2 = f:3: password is no reference
            users:| a:|  password: hunter2: x = f:3: invalid YAML
            users:| a:|  password: ${env:NO_SUCH_VARIABLE} = there is no such variable
            users:| broker: = f:2: the name of the user
            acls:|- user: *|  topic: a = needs quotes
            acls:|- {user: a, topic: a, group: a, deny: read} = f:2: an entry of acls has the keys
            acls:|- {user: a, topic: a, deny: reed} = f:2: deny has 'reed'
            acls:|- {user: a, cluster: false, allow: all} = f:2: cluster is 'false'
            quotas:|- user: a|- user: a = f:3: an entry of quotas repeats
            scope: = f:1: scope limits nothing
            scope: {prefixes: []} = f:1: prefixes has 0 entries
            scope: {prefixes: '*'} = f:1: prefixes is '*'
            scope: {prefix: a} = did you mean prefixes?
            scope:| exclude-topics: a, b = f:2: exclude-topics is 'a, b'
            scope:| exclude-topics: = f:2: exclude-topics has no value
            scope: {prefixes: a}|topics:| b: = f:3: topic b is outside the scope
            scope: {exclude-topics: 'a*'}|topics:| ab: = f:3: topic ab is outside the scope
            scope: {prefixes: a}|queues:| b: {topics: a} = f:3: queue b is outside
            scope: {prefixes: a}|users:| b: = f:3: user b is outside
            scope: {prefixes: k}|acls:|- {user: k, cluster: true, allow: all} = f:3: an ACL for the cluster is outside
            scope: {prefixes: a}|acls:|- {user: a, topic: '*', deny: all} = f:3: an ACL for topic * is outside
            scope: {prefixes: a}|quotas:|- {user: '*', client-id: a} = is outside the scope
            visible-to: = f:1: visible-to has no value
            topics: [[[[[[[[[[[[[[[[[[[[[[a]]]]]]]]]]]]]]]]]]]]]] = max 20
            """)
    void namesTheLineButNoSecret(String lines, String problem) {
        assertThatThrownBy(() -> read(lines.replace('|', '\n'))).hasMessage("f has 1 problem");

        assertThat(printed.toString(UTF_8)).contains(problem).doesNotContain("hunter2");
    }

    @Test
    void mergesAnchorsWithinLimits() {
        Setup setup = read(
                "topics: {a: {configs: &c {retention.ms: 1s, flush.ms: 1}}, 010: {configs: {flush.ms: 2, <<: *c}}}");

        assertThat(setup.topics().get("010").configs().values())
                .isEqualTo(Map.of("retention.ms", "1000", "flush.ms", "2"));
        assertThatThrownBy(() -> read("topics: &t {<<: *t}")).hasMessageContaining("nested too deeply");
        assertThatThrownBy(() -> read("acls: [&a " + "x".repeat(20_000) + ", *a".repeat(1000) + "]"))
                .hasMessageContaining("too long");
    }

    @Test
    void readsEveryNameAsItWasWritten() {
        List<Acl> acls = new ArrayList<>();
        for (String name : List.of("*", "a*", "\\*", "User:a", "null", "1e3", " a\r\n\u0001\u2028")) {
            for (PatternType pattern : PatternType.values()) {
                acls.add(new Acl(
                        ResourceType.GROUP,
                        pattern,
                        name,
                        Acl.principal(name),
                        "*",
                        AclOperation.READ,
                        AclPermission.DENY));
            }
            QuotaOwner owner = new QuotaOwner(Optional.of(ClientQuotas.DEFAULT), Optional.of(name));

            Setup setup =
                    read(SetupText.yaml(Map.of("acls", AclEntries.write(acls), "quotas", List.of(owner.fields()))));

            assertThat(setup.acls()).containsOnlyKeys(acls);
            assertThat(setup.quotas()).containsOnlyKeys(owner);
        }
    }
}
