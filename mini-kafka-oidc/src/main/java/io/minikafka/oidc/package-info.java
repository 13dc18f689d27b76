/** OpenID Connect for the console's single sign-on, on Nimbus's library. It keeps no state, and blocks the caller's thread. */
package io.minikafka.oidc;
