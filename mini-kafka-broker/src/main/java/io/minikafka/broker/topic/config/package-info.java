/**
 * The configs of topics and groups, and the broker settings that can change while it runs: their names, ranges and
 * defaults, and how they are checked and described.
 *
 * <p>The metadata stores only what somebody has set. The value in effect is the topic's or group's own, or else the broker's
 * default. This package knows no partition and no log; the topics above it apply the result.
 */
package io.minikafka.broker.topic.config;
