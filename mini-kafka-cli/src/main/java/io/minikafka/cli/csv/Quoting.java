package io.minikafka.cli.csv;

/** How a table writes a quote in a cell. */
public enum Quoting {
    /** Twice, in a quoted cell, as in RFC 4180. */
    DOUBLE,
    /** After a backslash, in a quoted cell, as Spark does. A backslash is written twice there. */
    BACKSLASH,
    /** As any other character. No cell is quoted. */
    NONE
}
