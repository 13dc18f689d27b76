package io.minikafka.common.schema;

/** Which changes a subject takes. */
public enum SchemaMode {
    READWRITE,
    READONLY,
    /** A registration names its id and version, and is not checked for compatibility. */
    IMPORT
}
