/** JSON Schema, drafts 4 to 2020-12: the library validates, with a bound on its work and without any access of its own. */
package io.minikafka.formats.json;
