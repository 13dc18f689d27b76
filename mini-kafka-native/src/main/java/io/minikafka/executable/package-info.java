/**
 * The native executable: its entry point, and what its builder replaces. docs/internals/native-executable.md explains the build.
 * Everything here runs on the main thread, before the broker or a command starts.
 */
package io.minikafka.executable;
