/** Spring's embedded broker on Mini Kafka. Spring creates the subclasses that this jar has in Spring's own package. */
package io.minikafka.bridge.spring;
