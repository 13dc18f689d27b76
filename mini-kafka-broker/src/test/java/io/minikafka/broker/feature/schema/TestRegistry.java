package io.minikafka.broker.feature.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.AlterSubjects;
import io.minikafka.common.api.DeleteSchemas;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.HeapUse;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** A registry of {@link WordsSchema}s that does everything on the test's thread. */
abstract class TestRegistry {
    static final int MAX_BYTES = 8 << 20;
    static final int MAX_PARSED_BYTES = 32 << 20;
    static final int BYTES_OF_A_WORD = 1 << 10;

    final MemoryTopic topic = new MemoryTopic();
    final FormatsThread formats = new FormatsThread(
            Runnable::run,
            Runnable::run,
            () -> (type, text, references, mode, heap) -> parse(type, text, references, heap),
            MAX_PARSED_BYTES,
            MAX_PARSED_BYTES);
    final TestHost host = new TestHost();
    final Schemas schemas = new Schemas(topic.topic(), host, ImmediateEventExecutor.INSTANCE, formats, MAX_BYTES);
    Access access = Access.BROKER;
    final List<WeakReference<ParsedSchema>> parsed = new ArrayList<>();

    private ParsedSchema parse(SchemaType type, String text, Map<String, ParsedSchema> references, HeapUse heap) {
        heap.add(text.length()
                + (long) BYTES_OF_A_WORD * text.chars().filter(c -> c == ' ').count());
        ParsedSchema schema = new WordsSchema(type, text, references, () -> {});
        parsed.add(new WeakReference<>(schema));
        return schema;
    }

    /** @param permissions such as "WRITE orders" and "ALTER kafka-cluster"; none implies another */
    static Access user(String... permissions) {
        return new Access("User:ann", "127.0.0.1", new Authorizer() {
            @Override
            public boolean allows(
                    String principal, String host, AclOperation operation, ResourceType type, String name) {
                return List.of(permissions).contains(operation + " " + name);
            }

            @Override
            public boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type) {
                return false;
            }

            @Override
            public void refused(
                    String principal, String host, AclOperation operation, ResourceType type, String name) {}

            @Override
            public long version() {
                return 0;
            }
        });
    }

    static <T> T now(CompletableFuture<T> answer) {
        assertThat(answer).isDone();
        try {
            return answer.join();
        } catch (CompletionException e) {
            throw BrokerException.of(e);
        }
    }

    /** Returns the message. */
    static String refused(ErrorCode code, Runnable request) {
        BrokerException refusal = catchThrowableOfType(BrokerException.class, request::run);
        assertThat(refusal).as("a refusal with " + code).isNotNull();
        assertThat(refusal.code()).as(refusal.getMessage()).isEqualTo(code);
        return refusal.getMessage();
    }

    /** @param referenced subjects, whose latest versions it refers to */
    static Schema schema(String text, String... referenced) {
        return new Schema(
                SchemaType.AVRO,
                text,
                Stream.of(referenced)
                        .map(subject -> new SchemaReference(subject, subject, SchemaVersion.LATEST))
                        .toList());
    }

    SchemaVersion register(String subject, String text, String... referenced) {
        return register(subject, schema(text, referenced));
    }

    SchemaVersion register(String subject, Schema schema, SchemaOption... options) {
        return now(schemas.register(access, new RegisterSchema.Request(subject, schema, options)));
    }

    GetSchema.Result get(GetSchema.Request request) {
        return now(schemas.get(access, request));
    }

    List<Integer> delete(String subject, int version, SchemaOption... options) {
        return now(schemas.delete(access, new DeleteSchemas.Request(subject, version, options))).versions;
    }

    SubjectSettings alter(String subject, SubjectSettings settings, SchemaOption... options) {
        return now(schemas.alter(access, new AlterSubjects.Request(subject, settings, options)));
    }
}
