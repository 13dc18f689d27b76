package io.minikafka.broker.config;

/**
 * What the queues of a broker may take.
 *
 * @param maxMembers of one share group
 * @param memoryBytes for all unfinished records; 0 for their share of the heap
 */
public record QueueLimits(int maxMembers, int maxShareSessions, long memoryBytes) {}
