/**
 * Makes the one jar that GraalVM's builder compiles. An executable contains only the code that the builder sees being called, so the
 * jar has reachability metadata for what is used by reflection, by serialization and from C.
 */
package io.minikafka.nativeinput;
