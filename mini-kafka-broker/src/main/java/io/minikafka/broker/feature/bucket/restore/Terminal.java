package io.minikafka.broker.feature.bucket.restore;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.Optional;

/** Where the command writes. {@code person} is empty if nobody would see a question or a moving line. */
record Terminal(PrintStream out, PrintStream err, Optional<InputStream> person) {}
