/** What the schema registry holds, as broker, admin client and applications see it. All classes are immutable. */
package io.minikafka.common.schema;
