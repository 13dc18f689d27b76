package io.minikafka.broker.feature.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.api.CheckSchemaImport;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** What the registry tells about imported schemas, and about the steps of a dry run. */
final class SchemaRulesTest extends TestRegistry {
    @Test
    void theViolationsOfASchemaNeedThePermissionToReadAllItsReferences() {
        register("secret-value", "s");
        register("shared", "m", "secret-value");
        register("valid-value", "v", "shared");
        now(schemas.register(
                access,
                new RegisterSchema.Request(
                        "orders-value",
                        schema("?quoted", "shared"),
                        OptionalInt.of(100),
                        OptionalInt.of(1),
                        SchemaOption.IMPORT)));

        access = user("DESCRIBE orders", "DESCRIBE secret");
        assertThat(violations("orders-value")).containsExactly("?quoted");

        access = user("DESCRIBE orders", "DESCRIBE valid");
        assertThat(violations("orders-value"))
                .containsExactly("the reason needs the permission to read its references");
        assertThat(violations("valid-value")).isEmpty();
    }

    private List<String> violations(String subject) {
        return get(GetSchema.Request.ofVersion(subject, 1, SchemaOption.WITH_VIOLATIONS)).validity.violations;
    }

    @Test
    void theVersionOfACheckedStepMustBeOfItsSubject() {
        assertThat(check("a-value", "a-value").bytes).isPositive();

        assertThat(refused(ErrorCode.INVALID_SCHEMA, () -> check("a-value", "b-value")))
                .contains("a-value", "b-value");
    }

    private CheckSchemaImport.Result check(String subject, String subjectOfVersion) {
        SchemaVersion version = new SchemaVersion(subjectOfVersion, 1, 7, "", false, schema("x"));
        return now(schemas.checkImport(
                access, new CheckSchemaImport.Request(subject, SubjectSettings.NONE, List.of(version), 1, 0)));
    }
}
