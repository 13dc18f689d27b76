/**
 * Checks that README.md and docs/ agree with the code.
 *
 * <ul>
 *   <li>{@code ManualTest}: Pages for users name no test classes, and only designated pages have release commits or
 *       Maven commands.
 *   <li>{@code GuidesTest}: The {@code console} blocks of the guides to topics, queues, schemas, search, HTTP and the
 *       Java clients run against a new broker, as does the Python program. The Java programs and the Quarkus resource
 *       match their sources.
 *   <li>{@code LinksTest}: Every link leads to an existing file and heading. So does every path under {@code docs/} in
 *       the product's sources, launchers, scripts and example settings.
 *   <li>{@code ArchiveTest}: The commands of the README and the tour run from the unpacked archive, and the links of
 *       its pages stay inside it.
 *   <li>{@code ReadmeTest}: The manual's index links to every page for users, and the README gives the current version
 *       of the client jars.
 *   <li>{@code ProtocolDocTest}, {@code OpenRpcDocTest}: A broker answers as in the examples of the protocol. The
 *       OpenRPC document is valid, and has every method and error code.
 *   <li>{@code CodeNamesTest}, {@code ThreadsDocTest}: The classes on the pages about tests, architecture, overload and
 *       threads exist, and the thread tables match the running threads.
 * </ul>
 */
package io.minikafka.docs;
