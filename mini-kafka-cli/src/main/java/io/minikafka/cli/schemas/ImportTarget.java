package io.minikafka.cli.schemas;

import io.minikafka.common.api.SchemaValidity;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.List;

/** Takes the steps of an import, or only tries them. A step fails with a {@code CliException} whose cause is the error of the registry. */
interface ImportTarget {
    /** What a version is like here. */
    record Added(String guid, SchemaValidity validity) {}

    void alter(String subject, SubjectSettings settings);

    Added add(SchemaVersion version);

    void softDelete(SchemaVersion version);

    /** Gives the subjects of these versions their modes back. They are in the mode IMPORT from their first step on. */
    void restoreModes();

    /** Lines that name the subjects whose steps have passed without the registry's check, and say why. */
    List<String> unchecked();
}
