package io.minikafka.cli.failure;

import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.UserNames;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the command that allows what a broker has refused. The message of the broker says who may not do what. */
final class MissingPermission {
    private static final Pattern DESCRIBE = Pattern.compile(" to describe( configs of)? (topic|group) ");

    private static final Pattern REFUSAL = Pattern.compile(
            "User:(.+?) has no permission to (.+?)(?: of)? (topic|group|transactional id|cluster) (.+)");

    /** Who may write to no topic at all gets no producer id, and is refused before the broker knows his topic. */
    private static final Pattern PRODUCER_ID_REFUSAL =
            Pattern.compile(" for topic (\\S+) .*User:(.+?) has no permission to write to any topic");

    private static final String CLUSTER = "--cluster";

    private MissingPermission() {}

    /** The message, with the permission that the command needs later in place of the refused one, if it includes that. */
    static String named(String message, AclOperation purpose) {
        Matcher refused = DESCRIBE.matcher(message);
        if (!refused.find()
                || !purpose.includes(
                        refused.group(1) == null ? AclOperation.DESCRIBE : AclOperation.DESCRIBE_CONFIGS)) {
            return message;
        }
        String action = purpose.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return refused.replaceFirst(" to " + action + (action.endsWith("configs") ? " of" : "") + " $2 ");
    }

    /** What to do next; empty for another message. */
    static String advice(String message) {
        Matcher producerId = PRODUCER_ID_REFUSAL.matcher(message);
        if (producerId.find()) {
            return advice(producerId.group(2), "write", producerId.group(1));
        }
        Matcher refusal = REFUSAL.matcher(message);
        return refusal.find()
                ? advice(
                        refusal.group(1),
                        refusal.group(2).replace(' ', '-'),
                        resource(refusal.group(3), refusal.group(4)))
                : "";
    }

    private static String advice(String user, String operation, String resource) {
        if (operation.equals("alter") && resource.equals(CLUSTER)) { // who has this can give himself everything
            return "mini-kafka login --user admin logs in as an administrator";
        }
        return "mini-kafka acls add " + ShellWord.of(UserNames.write(user)) + " " + operation + " " + resource
                + " allows it";
    }

    private static String resource(String type, String name) {
        return switch (type) {
            case "group" -> "--group " + ShellWord.of(name);
            case "transactional id" -> "--transactional-id " + ShellWord.of(name);
            case "cluster" -> CLUSTER;
            default -> ShellWord.of(name); // it may be that of a subject
        };
    }
}
