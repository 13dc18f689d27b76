package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the Helm chart renders and refuses without a cluster. */
@Tag("container")
@Timeout(120)
final class ChartTest {
    @BeforeAll
    static void requireHelm() throws Exception {
        ControlPlane.requirePrograms("helm");
    }

    @Test
    void theManifestIsGeneratedFromTheChart() throws IOException {
        assertThat(Path.of("../config/kubernetes.yaml"))
                .as("run mini-kafka-distribution/helm/manifest.sh >config/kubernetes.yaml")
                .hasContent(Engine.output(
                        List.of(ControlPlane.CHART.resolveSibling("manifest.sh").toString())));
    }

    @Test
    void itPassesTheLinter() throws IOException {
        Engine.output(List.of("helm", "lint", "--strict", ControlPlane.CHART.toString()));
    }

    @Test
    void settingsAndTheNamesOfLoadBalancersKeepTheirValues(@TempDir Path folder) throws Exception {
        Path values = Files.writeString(folder.resolve("values.yaml"), """
                settings: {log.retention.ms: 604800000, auto.create.topics.enable: false}
                external: {type: LoadBalancer, host: "k{id}.example", annotations: {dns: "k{id}.example"}, allowAnonymous: true}
                """);

        assertThat(render("--values=" + values).output())
                .contains(
                        "log.retention.ms=604800000\"", "auto.create.topics.enable=false", "k2.example", "port: 30094")
                .doesNotContain("nodePort", "{id}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replicas=0 | replicas",
                "login.secret=a | login",
                "tls.enabled=true | enabled",
                "logins.secret=a | need tls.clusterKeySecret",
                "logins.users={a} | needs logins.secret",
                "bucket.region=a | need bucket.url",
                "bucket.url=file:///var/tmp | s3://",
                "external.host=a | external.allowAnonymous",
                "external.type=LoadBalancer | needs {id}",
                "tls.clusterKeySecret=a,settings.tls=off | settings has tls",
                "tls.clusterKeySecret=a,logins.secret=a,serviceMonitor.enabled=true | tokenSecret"
            })
    void itRefusesValuesThatWouldNotDoWhatTheySay(String values, String reason) throws Exception {
        Engine.Ran ran = render("--set=" + values);

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.output()).contains(reason);
    }

    private static Engine.Ran render(String option) throws IOException, InterruptedException {
        return Engine.run(List.of("helm", "template", "kafka", ControlPlane.CHART.toString(), option));
    }
}
