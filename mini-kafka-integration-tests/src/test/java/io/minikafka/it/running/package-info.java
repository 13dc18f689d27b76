/** The broker as a program: its start, its log, its example files and the demo. */
package io.minikafka.it.running;
