package io.minikafka.broker.http;

import io.minikafka.broker.security.Access;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Who has proved that he sends a request.
 *
 * @param hasCookie whether a browser sent the cookie of a session
 * @param signOnEndsMs when that session ends, if it began with single sign-on
 * @param isValid whether he could prove it again: answers without end stop when he is removed or gets another password
 */
record Sender(Access access, boolean hasCookie, OptionalLong signOnEndsMs, BooleanSupplier isValid) {}
