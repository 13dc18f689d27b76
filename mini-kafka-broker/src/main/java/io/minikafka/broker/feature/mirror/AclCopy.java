package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MirrorHistory;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.security.AclCheck;
import io.minikafka.broker.security.JwtConfig;
import io.minikafka.broker.security.SecurityChange;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.text.Phrases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Copies the source's ACLs to this cluster, and removes a copied ACL when the source revokes it. It never undoes an operator's
 * change here. ACLs on the cluster resource, except IDEMPOTENT_WRITE, are not copied, so that the source's operators cannot make
 * themselves operators here. On the mirror thread.
 */
record AclCopy(boolean hasAcls, boolean hasGroups, TargetCluster cluster) {
    private static final int ACLS_PER_CHANGE = 500;
    private static final int MAX_NAMED = 3;

    /** Throws a {@link BrokerException} if this broker has no ACLs. May be called on any thread. */
    void check() {
        if (!hasAcls) {
            throw BrokerException.ofElement(
                    ErrorCode.SECURITY_DISABLED,
                    "ACLs cannot be copied, because this broker has authorization=off; start it with authorization=acl, or run mini-kafka mirror create without --acls");
        }
    }

    /** Writes only what differs. */
    CompletableFuture<?> copy(MirrorImage mirror, Source.Acls fromSource, SyncProblems problems) {
        if (!hasAcls) {
            problems.obstacle(
                    "ACLs are not copied while this broker has authorization=off", "start it with authorization=acl");
            return CompletableFuture.completedFuture(null);
        }
        Set<Acl> ours = cluster.image().security().acls();
        Set<Acl> wanted = wanted(fromSource, ours, problems);
        Fingerprints fingerprints = new Fingerprints(cluster, mirror, MirrorHistory.Kind.ACLS);
        Set<Long> copied = fingerprints.stored();
        Set<Long> ofOtherSources = cluster.image().mirrors().values().stream()
                .filter(other -> !other.sourceClusterId().equals(mirror.sourceClusterId()))
                .flatMap(other -> other.history().copied(MirrorHistory.Kind.ACLS).stream())
                .collect(Collectors.toSet());
        Predicate<Acl> wasCopied = acl -> copied.contains(fingerprint(acl));
        List<Acl> onlyThere = those(wanted, acl -> !ours.contains(acl));
        List<Acl> onlyHere = those(
                ours, acl -> isCopied(acl) && !wanted.contains(acl) && !ofOtherSources.contains(fingerprint(acl)));
        name(
                problems.warnings::add,
                "ACLs of the source that were removed here; acls add restores them",
                those(onlyThere, wasCopied));
        name(
                problems.warnings::add,
                "ACLs that the source lacks; if it has revoked them, acls remove does so here",
                those(onlyHere, wasCopied.negate()));
        List<Acl> missing = those(onlyThere, wasCopied.negate());
        List<Acl> revoked = those(onlyHere, wasCopied);
        // With this order, no user has a permission in between that the user has neither before nor afterwards.
        return change(those(revoked, acl -> !isDenial(acl)), SecurityChange.RemoveAcls::new)
                .thenCompose(done -> change(those(missing, AclCopy::isDenial), SecurityChange.PutAcls::new))
                .thenCompose(done -> change(those(missing, acl -> !isDenial(acl)), SecurityChange.PutAcls::new))
                .thenCompose(done -> change(those(revoked, AclCopy::isDenial), SecurityChange.RemoveAcls::new))
                .thenCompose(done -> fingerprints.store(
                        wanted.stream().map(AclCopy::fingerprint).collect(Collectors.toSet())));
    }

    /** Returns the source's ACLs that should be copied, and reports the others in {@code problems}. */
    private Set<Acl> wanted(Source.Acls fromSource, Set<Acl> ours, SyncProblems problems) {
        Set<Acl> valid = new HashSet<>();
        List<Acl> invalid = new ArrayList<>();
        for (Acl acl : fromSource.acls()) {
            try {
                valid.add(AclCheck.checked(acl));
            } catch (BrokerException e) {
                invalid.add(acl);
            }
        }
        fromSource.unknown().forEach(acl -> problems.warnings.add("an ACL is not copied: " + acl));
        String unmatchable = " that are not copied, because only User:NAME, Group:NAME and IP addresses can match here";
        noteUncopied(invalid, unmatchable, "replace them at the source", problems);
        List<Acl> ofGroups = those(valid, acl -> acl.isForGroup() && !hasGroups && !ours.contains(acl));
        ofGroups.forEach(valid::remove);
        String claim = JwtConfig.GROUPS_CLAIM.name();
        String withoutGroups = " of groups of users that are not copied while this broker has no " + claim;
        noteUncopied(ofGroups, withoutGroups, "set it, or replace them at the source", problems);
        name(
                problems.warnings::add,
                "ACLs on the cluster are not copied; acls add grants them",
                those(valid, acl -> !isCopied(acl) && !ours.contains(acl)));
        valid.removeIf(acl -> !isCopied(acl));
        return valid;
    }

    /** A missing denial is an obstacle, and a missing grant only a warning. */
    private static void noteUncopied(List<Acl> acls, String why, String remedy, SyncProblems problems) {
        name(problems.warnings::add, "ACLs" + why, those(acls, acl -> !isDenial(acl)));
        name(fact -> problems.obstacle(fact, remedy), "denials" + why, those(acls, AclCopy::isDenial));
    }

    private CompletableFuture<?> change(List<Acl> acls, Function<List<Acl>, SecurityChange> change) {
        CompletableFuture<?> stored = CompletableFuture.completedFuture(null);
        for (int i = 0; i < acls.size(); i += ACLS_PER_CHANGE) {
            List<Acl> part = List.copyOf(acls.subList(i, Math.min(acls.size(), i + ACLS_PER_CHANGE)));
            stored = stored.thenCompose(done -> cluster.submit(new MetadataCommand.ChangeSecurity(change.apply(part))));
        }
        return stored;
    }

    private static long fingerprint(Acl acl) {
        return Fingerprints.of(List.of(
                acl.type.name(),
                acl.pattern.name(),
                acl.name,
                acl.principal,
                acl.host,
                acl.operation.name(),
                acl.permission.name()));
    }

    private static List<Acl> those(Collection<Acl> acls, Predicate<Acl> test) {
        return acls.stream().filter(test).toList();
    }

    private static boolean isDenial(Acl acl) {
        return acl.permission == AclPermission.DENY;
    }

    private static boolean isCopied(Acl acl) {
        return acl.type != ResourceType.CLUSTER || acl.operation == AclOperation.IDEMPOTENT_WRITE;
    }

    private static void name(Consumer<String> report, String what, Collection<Acl> acls) {
        if (!acls.isEmpty()) {
            List<String> sorted = acls.stream().map(Acl::toString).sorted().toList();
            report.accept(what + ": " + Phrases.firstOf(sorted, MAX_NAMED));
        }
    }
}
