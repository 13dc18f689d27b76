package io.minikafka.admin;

/** One group in the list of all groups. Immutable. */
public final class GroupListing {
    private final String groupId;
    private final GroupState state;
    private final GroupType type;

    GroupListing(String groupId, GroupState state, GroupType type) {
        this.type = type;
        this.groupId = groupId;
        this.state = state;
    }

    public String groupId() {
        return groupId;
    }

    public GroupState state() {
        return state;
    }

    public GroupType type() {
        return type;
    }

    @Override
    public String toString() {
        return groupId + " " + state;
    }
}
