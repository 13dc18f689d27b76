/** The methods {@code describeFlow} and {@code describeThroughput}. Threads: any. */
package io.minikafka.broker.feature.flow.api;
