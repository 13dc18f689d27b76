/**
 * What one log knows of its idempotent and transactional producers: their epochs, their last batches and their open
 * transactions. From this state, an append is accepted, recognized as a retry, or refused.
 *
 * <p>The state follows from the batches of the log. A snapshot stores it at an offset, so that a start reads only the
 * batches after that offset. It changes under the append lock of its log, and all logs share one budget of memory.
 */
package io.minikafka.broker.log.producer;
