/** The {@link Members} of consumer groups and classic groups, and the change from one protocol to the other. */
package io.minikafka.broker.group.members;
