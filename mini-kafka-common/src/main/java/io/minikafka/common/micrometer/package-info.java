/** The metrics of the clients in Micrometer, which the application provides. */
@NullMarked
package io.minikafka.common.micrometer;

import org.jspecify.annotations.NullMarked;
