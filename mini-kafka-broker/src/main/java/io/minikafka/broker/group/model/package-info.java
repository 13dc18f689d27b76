/** What all types of groups share: members, subscriptions, topics, settings and the checks of requests. */
package io.minikafka.broker.group.model;
