/** Tracing of sent records with OpenTelemetry, which the application provides. */
@NullMarked
package io.minikafka.producer.opentelemetry;

import org.jspecify.annotations.NullMarked;
