/** A bucket in S3, on the AWS SDK. Requests run on the caller's thread; one thread of each store ends uploads that have stalled. */
package io.minikafka.s3;
