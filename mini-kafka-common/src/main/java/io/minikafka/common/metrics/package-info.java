/**
 * The metrics of a client. The client records values in sensors, once for each batch or request. A metric is a named
 * function, usually of a sensor, which is evaluated on the thread that reads it. Each group of metrics is one MBean.
 */
package io.minikafka.common.metrics;
