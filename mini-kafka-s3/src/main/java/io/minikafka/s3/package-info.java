/**
 * A bucket in S3, on the AWS SDK. Requests run on the caller's thread; one thread of each store ends uploads that have stalled.
 *
 * <p>{@code S3Store} sends the requests, {@code Transport} limits their time, and {@code Diagnosis} words their
 * failures.
 */
package io.minikafka.s3;
