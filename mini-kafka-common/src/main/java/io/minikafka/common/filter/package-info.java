/** What clients and brokers tell each other of a search for records. The broker runs it. */
package io.minikafka.common.filter;
