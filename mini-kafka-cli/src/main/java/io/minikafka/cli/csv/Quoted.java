package io.minikafka.cli.csv;

/** What quotes around a cell say about its type. */
public enum Quoted {
    /** The cell is text, and so is its column. */
    TEXT,
    /** Each cell has the type for which {@link CsvOutput} writes it in this way, and a column of quoted objects or arrays is JSON. */
    EXPORT,
    /** Nothing. */
    ANY
}
