/** Tracing of received records with OpenTelemetry, which the application provides. */
@NullMarked
package io.minikafka.consumer.opentelemetry;

import org.jspecify.annotations.NullMarked;
