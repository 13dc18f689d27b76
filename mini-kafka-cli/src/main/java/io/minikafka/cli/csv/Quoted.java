package io.minikafka.cli.csv;

/** What quotes around a cell say about its type. */
public enum Quoted {
    /** The cell is text, as in the output of {@link CsvOutput}. */
    TEXT,
    /** Nothing. */
    ANY
}
