/**
 * The parts from which limits against overload are built. They know no protocol. Each limit of the broker is an instance of one of five
 * concepts, and the header of its class says of which:
 *
 * <ul>
 *   <li><b>Fair queue</b>: clients get equal shares of a thread. {@link FairQueue}, {@link FairExecutor}, {@link TwoLevelExecutor}.
 *   <li><b>Admission</b>: work needs a permit before it starts. {@link FairSemaphore}, {@link LargeRequestLimiter}.
 *   <li><b>Backpressure</b>: the broker stops reading from a socket. That needs a channel, so it is in {@code connection}.
 *   <li><b>Offload</b>: long work leaves the event loop ({@code request.Offload}), or runs in steps. {@link SingleFlight}.
 *   <li><b>Budget</b>: a bound on memory or on a rate. {@link Budget}, {@link HeapBudgets}, {@link TokenBucket}.
 * </ul>
 *
 * <p>{@link ClientKey} says what counts as one client. {@code docs/internals/overload.md} lists each limit, with its test.
 */
package io.minikafka.broker.overload;
