package io.minikafka.common;

/** The group in which {@code topics copy} stores its position. It has offsets in the target, but does not read that topic. */
public final class CopyGroup {
    private static final String INFIX = ".copy-of.";

    private CopyGroup() {}

    /** Returns the group id for a copy between these topics. */
    public static String id(String source, String target) {
        return target + INFIX + source;
    }

    /** Returns whether {@link #id} can give this group id. */
    public static boolean isId(String groupId) {
        return groupId.contains(INFIX);
    }
}
