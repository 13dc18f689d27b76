package io.minikafka.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.FailFastAssertionException;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.serialization.NodeReader;
import io.minikafka.common.formats.EcmaPattern;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.Steps;
import io.minikafka.formats.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.PatternSyntaxException;

/** Sets the library up, and runs it with a bound on its work. */
final class Validation {
    static final String DEFAULT_DRAFT = SpecificationVersion.DRAFT_7.getDialectId();

    /** The library passes nothing of the caller's to a regular expression or a loader. Set during {@link #counting} only. */
    private static final ThreadLocal<Steps> STEPS = new ThreadLocal<>();

    private static final Map<SpecificationVersion, Dialect> DIALECTS = new ConcurrentHashMap<>();
    private static final int MAX_SCHEMAS_ENTERED = 600;
    private static final int STEPS_OF_AN_ERROR = 4;
    private static final int ADDED_CHARS_OF_A_STEP = 8;
    /** A text can have an error in every second character. */
    private static final int MAX_ERRORS_OF_A_SCHEMA = 100;

    private static final ExecutionConfig OF_DATA =
            ExecutionConfig.builder().locale(Locale.ROOT).failFast(true).build();
    private static final ExecutionConfig OF_SCHEMA = ExecutionConfig.builder()
            .locale(Locale.ROOT)
            .formatAssertionsEnabled(false)
            .build();
    private static final SchemaRegistryConfig CONFIG = SchemaRegistryConfig.builder()
            .locale(Locale.ROOT)
            .preloadSchema(false) // it would hide the errors
            .schemaIdValidator((id, root, location, resolved, context) -> true)
            .regularExpressionFactory(Validation::compile)
            .build();

    private record Reader(Documents documents) implements NodeReader {
        @Override
        public JsonNode readTree(String text, InputFormat format) {
            JsonNode tree = Draft3.rewritten(JsonText.readSchema(text, JsonText.MAX_SCHEMA_DEPTH));
            documents.weigh(tree);
            return tree;
        }

        @Override
        public JsonNode readTree(InputStream text, InputFormat format) throws IOException {
            return readTree(new String(text.readAllBytes(), StandardCharsets.UTF_8), format);
        }
    }

    /** The validation of one value. */
    static final class Run extends ExecutionContext {
        Run() {
            super(OF_DATA);
        }

        /** Called for each choice of a list. */
        @Override
        public void evaluationPathAddLast(int index) {
            take(1);
            super.evaluationPathAddLast(index);
        }

        @Override
        public void evaluationPathAddLast(String keyword) {
            if (getEvaluationSchema().size() > MAX_SCHEMAS_ENTERED) {
                throw new FormatException("the validation enters more than " + MAX_SCHEMAS_ENTERED
                        + " schemas inside each other; a $ref may lead back to itself");
            }
            super.evaluationPathAddLast(keyword);
        }

        @Override
        public void addError(Error error) {
            take(STEPS_OF_AN_ERROR); // the choices of an anyOf keep theirs in memory
            super.addError(error);
        }
    }

    private Validation() {}

    static SchemaRegistry registry(Documents documents) {
        return SchemaRegistry.builder()
                .defaultDialectId(DEFAULT_DRAFT)
                .dialectRegistry((id, registry) -> dialect(id))
                .schemaLoader(documents)
                .nodeReader(new Reader(documents))
                .schemaRegistryConfig(CONFIG)
                .build();
    }

    /** All calls of the library are inside this one. It throws nothing but a {@link FormatException}. */
    static <T> T counting(Steps steps, Supplier<T> work) {
        STEPS.set(steps);
        try {
            return work.get();
        } catch (StackOverflowError e) {
            throw new FormatException("the references of the schema, or the groups of a pattern, go too deep");
        } catch (RuntimeException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            if (cause instanceof FormatException.TooLarge tooLarge) {
                throw tooLarge;
            }
            throw new FormatException(String.valueOf(cause.getMessage()).replaceFirst("^: ", ""));
        } finally {
            STEPS.remove();
        }
    }

    static void take(int steps) {
        try {
            STEPS.get().take(steps);
        } catch (FormatException e) {
            throw new SchemaException(e); // the library logs other exceptions
        }
    }

    static Optional<Error> firstError(Schema schema, JsonNode value) {
        Run run = new Run();
        try {
            schema.validate(run, value);
        } catch (FailFastAssertionException e) {
            return Optional.of(e.getError());
        }
        return run.getErrors().stream().findFirst();
    }

    /** Takes no steps for keywords: a meta-schema needs time by the size of the schema. */
    static Optional<Error> firstErrorOfSchema(Schema metaSchema, JsonNode schema, Predicate<Error> isHarmless) {
        ExecutionContext run = new ExecutionContext(OF_SCHEMA) {
            @Override
            public void addError(Error error) {
                if (getErrors().size() < MAX_ERRORS_OF_A_SCHEMA && !isHarmless.test(error)) {
                    super.addError(error);
                }
            }
        };
        metaSchema.validate(run, schema);
        return run.getErrors().stream().findFirst();
    }

    static String describe(Error error) {
        String path = String.valueOf(error.getInstanceLocation());
        return "at " + (path.isEmpty() ? "/" : path) + ": " + error.getMessage();
    }

    static RegularExpression compile(String regex) {
        CountedPattern pattern;
        try {
            String translated = EcmaPattern.toJava(regex);
            take(Math.max(0, translated.length() - regex.length()) / ADDED_CHARS_OF_A_STEP);
            pattern = new CountedPattern(translated);
        } catch (PatternSyntaxException e) {
            throw new SchemaException("the pattern " + regex + " is invalid: " + e.getDescription());
        }
        return text -> {
            try {
                return pattern.isFoundIn(text, STEPS.get());
            } catch (FormatException e) {
                throw new SchemaException(e);
            }
        };
    }

    private static Dialect dialect(String id) {
        // Many generators write the address without a draft, or that of a newer draft in the style of the older ones.
        String named = id.matches("https?://json-schema\\.org/schema#?")
                ? DEFAULT_DRAFT
                : id.replaceFirst(
                        "^https?://json-schema\\.org/(?:draft[/-])?(2019-09|2020-12)/schema#?$",
                        "https://json-schema.org/draft/$1/schema");
        SpecificationVersion draft = SpecificationVersion.fromDialectId(named)
                .orElseThrow(() -> new SchemaException("the $schema is " + id
                        + "; allowed: the drafts 3, 4, 6, 7, 2019-09 and 2020-12 of json-schema.org"));

        return DIALECTS.computeIfAbsent(draft, CountedKeyword::dialect);
    }
}
