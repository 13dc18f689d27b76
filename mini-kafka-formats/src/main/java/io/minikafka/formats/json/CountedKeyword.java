package io.minikafka.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.Specification;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.keyword.AnnotationKeyword;
import com.networknt.schema.keyword.FormatKeyword;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordType;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import io.minikafka.common.formats.EcmaPattern;
import io.minikafka.formats.JsonText;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** A keyword of the library that takes steps for its work. */
record CountedKeyword(Keyword keyword) implements Keyword {
    /** Members of a list or an object that a keyword looks at for one step. */
    private static final int MEMBERS_OF_A_STEP = 32;

    private static final int CHARS_OF_A_STEP = 256;

    private static final long KEYWORD_BYTES = 160;
    private static final long SUBSCHEMA_BYTES = 260;
    private static final long MEMBER_BYTES = 96;
    private static final long BYTES_OF_A_PATTERN_CHAR = 160;
    private static final long BYTES_OF_AN_EXPANDED_CHAR = 384;
    private static final Pattern HAS_FLAGS = Pattern.compile("\\(\\?[ims][ims-]*+:");

    /** One use of a keyword in a schema. It has its own name, because the library calls minContains "maxContains". */
    record Use(String name, KeywordValidator validator, JsonNode argument) implements KeywordValidator {
        static Use of(String name, KeywordValidator validator, JsonNode argument, Schema parent) {
            Validation.take(1);
            documents(parent).compiled.put(parent.getSchemaNode(), parent);
            return new Use(name, validator, argument);
        }

        @Override
        public void validate(ExecutionContext context, JsonNode value, JsonNode root, NodePath at) {
            if (context instanceof Validation.Run) {
                boolean comparesAll = name.equals("uniqueItems") || name.equals("enum") || name.equals("const");
                Validation.take(
                        (name.equals("enum") ? 0 : argument.size() / MEMBERS_OF_A_STEP) + weight(value, comparesAll));
            }
            if (!name.equals("uniqueItems")) {
                validator.validate(context, value, root, at);
            } else if (value.isArray() && argument.booleanValue() && repeatsAnItem(value)) {
                validator.validate(
                        context, JsonNodeFactory.instance.arrayNode().addNull().addNull(), root, at);
            }
        }

        @Override
        public void preloadSchema() {
            validator.preloadSchema();
        }

        @Override
        public String getKeyword() {
            return name;
        }

        @Override
        public SchemaLocation getSchemaLocation() {
            return validator.getSchemaLocation();
        }

        private static int weight(JsonNode value, boolean withContent) {
            int weight = 1
                    + (value.isTextual()
                            ? value.textValue().length() / CHARS_OF_A_STEP
                            : value.size() / MEMBERS_OF_A_STEP);
            if (withContent) {
                for (JsonNode member : value) {
                    weight += weight(member, true);
                }
            }
            return weight;
        }

        /** The library takes 1 and 1.0 for two values, and needs quadratic time for items with one hash code. */
        private static boolean repeatsAnItem(JsonNode array) {
            Set<String> seen = new HashSet<>();
            return !array.valueStream().map(JsonText::sorted).allMatch(seen::add);
        }
    }

    /** A draft whose keywords count, and that ignores unknown ones without a line in the log. */
    static Dialect dialect(SpecificationVersion draft) {
        Dialect standard = Specification.getDialect(draft);
        Dialect.Builder dialect = Dialect.builder(standard).unknownKeywordFactory((name, context) -> null);
        standard.getKeywords().values().stream()
                .filter(KeywordType.class::isInstance)
                .forEach(keyword -> dialect.keyword(new CountedKeyword(keyword)));
        dialect.keyword(new AnnotationKeyword("id")); // the library refuses it after draft 4
        return dialect.formatKeywordFactory(formats -> new FormatKeyword(formats) {
                    @Override
                    public KeywordValidator newValidator(
                            SchemaLocation at, JsonNode argument, Schema parent, SchemaContext context) {
                        if (draft.getOrder() > SpecificationVersion.DRAFT_7.getOrder()
                                || !formats.containsKey(argument.asText())) {
                            return null; // it is an annotation
                        }
                        documents(parent).retain(KEYWORD_BYTES);
                        return Use.of(getValue(), super.newValidator(at, argument, parent, context), argument, parent);
                    }
                })
                .build();
    }

    @Override
    public String getValue() {
        return keyword.getValue();
    }

    @Override
    public KeywordValidator newValidator(SchemaLocation at, JsonNode argument, Schema parent, SchemaContext context)
            throws Exception {
        documents(parent).retain(heapBytes(getValue(), argument));
        return Use.of(getValue(), keyword.newValidator(at, argument, parent, context), argument, parent);
    }

    /** What the library makes of a keyword, without the keywords of its subschemas. */
    private static long heapBytes(String name, JsonNode argument) {
        return KEYWORD_BYTES
                + switch (name) {
                    case "pattern" -> patternBytes(argument.asText());
                    case "patternProperties" ->
                        argument.propertyStream()
                                .mapToLong(one -> SUBSCHEMA_BYTES
                                        + 2 * patternBytes(one.getKey())) // additionalProperties has them too
                                .sum();

                    case "enum", "required", "type", "const" -> MEMBER_BYTES * argument.size();
                    default -> SUBSCHEMA_BYTES * Math.max(argument.size(), argument.isNumber() ? 0 : 1);
                };
    }

    private static long patternBytes(String regex) {
        if (HAS_FLAGS.matcher(regex).find()) {
            return BYTES_OF_A_PATTERN_CHAR * EcmaPattern.toJava(regex).length();
        }
        int expanded = regex.length()
                - regex.replaceAll("\\\\[bBsSk1-9]|(?<!\\\\)[.(]", "").length(); // by EcmaPattern
        return BYTES_OF_A_PATTERN_CHAR * regex.length() + BYTES_OF_AN_EXPANDED_CHAR * expanded;
    }

    private static Documents documents(Schema schema) {
        return (Documents) schema.getSchemaContext().getSchemaRegistry().getSchemaLoader();
    }
}
