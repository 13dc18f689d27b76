package io.minikafka.broker.http;

import io.minikafka.broker.security.Access;
import java.util.function.BooleanSupplier;

/**
 * Who has proved that he sends a request.
 *
 * @param hasCookie whether a browser sent the cookie that it got for his password
 * @param isValid whether he could prove it again: answers without end stop when he is removed or gets another password
 */
record Sender(Access access, boolean hasCookie, BooleanSupplier isValid) {}
