package io.minikafka.cli.users;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.api.ConfiguredUser;
import io.minikafka.common.api.DescribeUsers;
import java.util.Optional;

/** A user in the configuration of a listener who has the name of the stored user that a command changes. */
record Namesake(ConfiguredUser user) {
    /** To be called before the change, which may end the login. Empty also if the caller may not list users. */
    static Optional<Namesake> find(Session session, String name) {
        return session.getIfAllowed(session.calling(new DescribeUsers.Request()))
                .flatMap(all -> in(all, name));
    }

    static Optional<Namesake> in(DescribeUsers.Result all, String name) {
        return all.configuredUsers.stream()
                .filter(each -> each.name.equals(name))
                .findFirst()
                .map(Namesake::new);
    }

    void warn(Streams streams) {
        streams.note("user " + user.name + " also has a password in " + user.origin()
                + ", which stays valid there and overrides a stored one");
    }
}
