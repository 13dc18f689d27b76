package io.minikafka.broker.group;

import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.security.Access;
import java.util.ArrayList;
import java.util.List;

/** A connection that remembers what it was told. */
public final class TestConnection implements MemberConnection {
    final List<String> notified = new ArrayList<>();
    String host = "10.0.0.1";
    public boolean open = true;
    boolean keptOpen = true;
    Runnable onNotification = () -> {};

    @Override
    public Access access() {
        return Access.BROKER;
    }

    @Override
    public String host() {
        return open ? host : "";
    }

    @Override
    public boolean isKeptOpen() {
        return keptOpen;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void groupChanged(String groupId, String memberId) {
        notified.add(memberId);
        onNotification.run();
    }
}
