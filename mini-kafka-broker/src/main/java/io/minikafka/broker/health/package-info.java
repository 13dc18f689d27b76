/**
 * Periodic tasks that survive their failures, and the watchdog that sees whether they run and whether the port accepts, and the reports of hanging disks.
 * Every other package may use it; it uses only {@code clock} and {@code storage}.
 */
package io.minikafka.broker.health;
