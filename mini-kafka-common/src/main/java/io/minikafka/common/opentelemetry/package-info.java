/** What the tracing interceptors of the producer and the consumer share. */
@NullMarked
package io.minikafka.common.opentelemetry;

import org.jspecify.annotations.NullMarked;
