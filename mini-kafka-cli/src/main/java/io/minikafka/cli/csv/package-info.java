/** Reads CSV as JSON objects, and writes CSV that is safe to open in a spreadsheet. On the command's thread. */
package io.minikafka.cli.csv;
