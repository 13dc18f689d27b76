package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.docs.PermissionRows.Kind;
import io.minikafka.docs.PermissionRows.Row;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The documented permissions are the rows that {@link PermissionTableTest} checks against a broker. */
final class PermissionsDocTest {
    @Test
    void eachSpecificationHasThePermissionsOfItsRows() {
        assertThat(ApiMethod.wireNames())
                .allSatisfy(method -> assertThat(OpenRpcSchemas.method(method).get("x-permissions"))
                        .map(JsonNode::asText)
                        .containsExactlyInAnyOrderElementsOf(rows(Kind.JSON)
                                .filter(row -> row.entry().equals(method))
                                .map(row -> needs(row) + use(row))
                                .toList()));
    }

    @Test
    void thePageHasTheOtherRows() throws IOException {
        Papers.assertGeneratedPart(
                "docs/reference/permissions.md",
                chapter("Kafka's protocol", Kind.KAFKA)
                        + chapter("HTTP", Kind.HTTP)
                        + chapter("The REST Proxy API", Kind.REST_PROXY));
    }

    private static String chapter(String title, Kind kind) {
        Map<String, String> byNeeds = new TreeMap<>();
        rows(kind)
                .forEach(row -> byNeeds.merge(needs(row), "`" + row.entry() + "`" + use(row), (a, b) -> a + ", " + b));
        StringBuilder table = new StringBuilder("\n## " + title + "\n\n| needs | requests |\n|---|---|\n");
        byNeeds.forEach((needs, requests) -> table.append("| " + needs + " | " + requests + " |\n"));
        return table.toString();
    }

    private static Stream<Row> rows(Kind kind) {
        return PermissionRows.ALL.stream().filter(row -> row.kind() == kind);
    }

    private static String needs(Row row) {
        return row.needs().isEmpty() ? "nothing" : row.needs();
    }

    private static String use(Row row) {
        return row.use().isEmpty() ? "" : " (" + row.use() + ")";
    }
}
