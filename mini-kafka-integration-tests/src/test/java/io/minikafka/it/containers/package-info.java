/** Builds the image with buildah, and runs it in Linux namespaces as the files in {@code config} describe. */
package io.minikafka.it.containers;
