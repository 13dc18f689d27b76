/**
 * A client that uses a broker as most applications do, so that Java can note which classes and methods a broker needs.
 * The launcher runs it as a process of its own; a broker never loads it. It has one thread.
 */
package io.minikafka.broker.tool.training;
