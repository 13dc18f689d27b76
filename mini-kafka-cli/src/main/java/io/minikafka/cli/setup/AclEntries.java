package io.minikafka.cli.setup;

import io.minikafka.cli.setup.YamlDocument.Fields;
import io.minikafka.cli.setup.YamlDocument.Value;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.text.Phrases;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** ACLs as a file has them: one entry holds the allowed and denied operations of one user, host and resource. */
final class AclEntries {
    private static final List<String> TYPES =
            Arrays.stream(ResourceType.values()).map(Phrases::word).toList();
    private static final List<String> OPERATIONS =
            Arrays.stream(AclOperation.values()).map(Phrases::word).toList();
    private static final List<String> KEYS = Stream.concat(
                    Stream.of("user", "allow", "deny", "host", "literal"), TYPES.stream())
            .toList();

    private AclEntries() {}

    static List<Acl> read(Value entry) {
        Fields fields = entry.fields(KEYS);
        List<ResourceType> types = Arrays.stream(ResourceType.values())
                .filter(type -> fields.get(Phrases.word(type)).isPresent())
                .toList();
        boolean hasOperations = fields.get("allow").or(() -> fields.get("deny")).isPresent();
        if (types.size() != 1 || fields.get("user").isEmpty() || !hasOperations) {
            entry.refuse(
                    "has the keys " + fields.all().keySet(),
                    "user, allow or deny, and exactly one of " + String.join(", ", TYPES));
            return List.of();
        }
        ResourceType type = types.get(0);
        String name = resourceName(type, fields.all().get(Phrases.word(type))).orElse("");
        String principal = UserNames.readPrincipal(fields.name("user").orElse(""));
        String host = fields.get("host").map(AclEntries::host).orElse(Acl.ANY);
        boolean isLiteral = fields.flag("literal").orElse(false);
        List<Acl> acls = new ArrayList<>();
        for (AclPermission permission : AclPermission.values()) {
            for (AclOperation operation : fields.get(Phrases.word(permission))
                    .map(AclEntries::operations)
                    .orElse(List.of())) {
                acls.add(
                        isLiteral
                                ? new Acl(type, PatternType.LITERAL, name, principal, host, operation, permission)
                                : Acl.of(permission, principal, host, operation, type, name));
            }
        }
        return Collections.unmodifiableList(acls);
    }

    /** The entries that {@link #read} turns into these ACLs, sorted by user. */
    static List<Map<String, Object>> write(Collection<Acl> acls) {
        Map<Map<String, Object>, Map<String, Set<String>>> byTarget = new LinkedHashMap<>();
        for (Acl acl : acls) {
            byTarget.computeIfAbsent(target(acl), target -> new TreeMap<>())
                    .computeIfAbsent(Phrases.word(acl.permission), permission -> new TreeSet<>())
                    .add(Phrases.word(acl.operation));
        }
        List<Map<String, Object>> entries = new ArrayList<>();
        byTarget.forEach((target, permissions) -> {
            Map<String, Object> entry = new LinkedHashMap<>(target);
            permissions.forEach((permission, operations) -> entry.put(permission, List.copyOf(operations)));
            entries.add(entry);
        });
        entries.sort(Comparator.comparing(Object::toString));
        return entries;
    }

    /** Such as {@code user=ann topic=orders* allow=read}. */
    static String describe(Acl acl) {
        StringBuilder text = new StringBuilder();
        target(acl)
                .forEach((key, value) ->
                        text.append(key).append('=').append(value).append(' '));
        return text + Phrases.word(acl.permission) + "=" + Phrases.word(acl.operation);
    }

    private static Map<String, Object> target(Acl acl) {
        Map<String, Object> target = new LinkedHashMap<>();
        target.put("user", UserNames.writePrincipal(acl.principal));
        boolean isPrefix = acl.pattern == PatternType.PREFIXED;
        String name = isPrefix ? acl.name + Acl.ANY : acl.name;
        target.put(Phrases.word(acl.type), acl.type == ResourceType.CLUSTER && !isPrefix ? true : name);
        if (!isPrefix && name.length() > 1 && name.endsWith(Acl.ANY)) {
            target.put("literal", true);
        }
        if (!acl.host.equals(Acl.ANY)) {
            target.put("host", acl.host);
        }
        return target;
    }

    /** Kafka's tools can also store the name of the cluster as a prefix. */
    private static Optional<String> resourceName(ResourceType type, Value value) {
        return type == ResourceType.CLUSTER
                ? value.text("(?i:true|yes|on)|" + ResourceType.CLUSTER_NAME + "\\*?", "true")
                        .map(text -> text.endsWith(Acl.ANY) ? text : ResourceType.CLUSTER_NAME)
                : value.name();
    }

    private static String host(Value value) {
        String text = value.text().orElse(Acl.ANY);
        Optional<String> address = address(text);
        if (address.isEmpty() && !text.equals(Acl.ANY)) {
            value.refuse("is '" + text + "'", "an IP address, or '*'");
        }
        return address.orElse(text);
    }

    /** In the form that the broker stores. Empty if the text is no IP address. */
    static Optional<String> address(String text) {
        return Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(text))
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""));
    }

    private static List<AclOperation> operations(Value value) {
        List<AclOperation> operations = new ArrayList<>();
        for (String text : value.texts()) {
            String word = text.toLowerCase(Locale.ROOT).replace('_', '-');
            if (!OPERATIONS.contains(word)) {
                value.refuse("has '" + text + "'", "a list of " + String.join(", ", OPERATIONS));
            } else {
                operations.add(
                        AclOperation.valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_')));
            }
        }
        return operations;
    }
}
