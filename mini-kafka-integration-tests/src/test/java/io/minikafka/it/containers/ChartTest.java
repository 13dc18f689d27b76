package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Prerequisite;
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

/** What the Helm chart renders and refuses before any pod runs. */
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
                "tls=null | missing property",
                "settings.log\\.dirs=/var/tmp | the values set log.dirs",
                "settings.data\\.dir=/var/tmp | the values set data.dir",
                "env[0].name=KAFKA_LOG_DIRS | the values set KAFKA_LOG_DIRS",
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

    @Test
    @Timeout(600)
    void anUpgradeThatForgetsValuesDoesNotOpenTheBrokers(@TempDir Path folder) throws Exception {
        ControlPlane.requirePrograms("kubectl", "etcd", "kube-apiserver", "kube-controller-manager");
        Engine.Ran trial = Engine.run(Namespaces.create("-n", "ip", "link", "add", "bridge0", "type", "bridge"));
        Prerequisite.require(trial.status() == 0, "this test needs a network namespace: " + trial.output());
        String upgrade = "helm upgrade --install kafka \"$CHART\" --no-hooks --set ";
        try (Engine engine = new Engine(new BuiltImage(), folder); // no pod runs, so the image is not built
                ControlPlane kubernetes = new ControlPlane(engine, folder)) {
            kubernetes.start();
            kubernetes.succeeds(upgrade + "tls.clusterKeySecret=key,logins.secret=passwords");

            assertThat(kubernetes.launch(upgrade + "image=next").end().output()).contains("lack the Secret key");
            assertThat(kubernetes
                            .launch(upgrade + "tls.clusterKeySecret=key")
                            .end()
                            .output())
                    .contains("lack the Secret passwords");
            kubernetes.succeeds(upgrade + "image=next --reuse-values");
            kubernetes.succeeds(upgrade + "allowLessSecurity=true");
        }
    }

    private static Engine.Ran render(String option) throws IOException, InterruptedException {
        return Engine.run(List.of("helm", "template", "kafka", ControlPlane.CHART.toString(), option));
    }
}
