package io.minikafka.benchmarks.micro;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.AclAuthorizer;
import io.minikafka.broker.security.Audit;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.broker.security.SecurityChange;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** The check of a permission, with 1,000 ACLs: of a topic, whose decision is remembered, and of a group, whose is not. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class PermissionBenchmark {
    private final Access off = new Access("User:ann", "10.0.0.7", Authorizer.OFF);
    private Access ann;

    @Setup
    public void prepare() {
        List<Acl> acls = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            acls.add(readableByAnn(ResourceType.TOPIC, "orders-" + i));
            acls.add(readableByAnn(ResourceType.GROUP, "orders-" + i));
        }
        AclAuthorizer authorizer = new AclAuthorizer(Set.of(), false, new Audit(Instant::now, System::nanoTime));
        authorizer.update(new SecurityChange.PutAcls(acls).applyTo(SecurityImage.EMPTY), Map.of());
        ann = new Access("User:ann", "10.0.0.7", authorizer);
    }

    private static Acl readableByAnn(ResourceType type, String name) {
        return new Acl(type, PatternType.LITERAL, name, "User:ann", "*", AclOperation.READ, AclPermission.ALLOW);
    }

    @Benchmark
    public boolean topic() {
        return ann.allows(AclOperation.READ, ResourceType.TOPIC, "orders-7");
    }

    @Benchmark
    public boolean group() {
        return ann.allows(AclOperation.READ, ResourceType.GROUP, "orders-7");
    }

    @Benchmark
    public boolean withoutPermissions() {
        return off.allows(AclOperation.READ, ResourceType.TOPIC, "orders-7");
    }
}
