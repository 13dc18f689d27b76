package io.minikafka.broker.filter;

import io.minikafka.common.error.BrokerException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Compiles a condition, by recursive descent, and notes which fields it reads. The syntax is a subset of that of the Common
 * Expression Language:
 *
 * <pre>
 * or       = and {"||" and}
 * and      = relation {"&amp;&amp;" relation}
 * relation = operand [("==" | "!=" | "&lt;" | "&lt;=" | "&gt;" | "&gt;=") operand | "in" (list | operand)]
 * operand  = "!" operand | "(" or ")" | literal | time | function "(" argument ")" | path ["." method "(" arguments ")"]
 * time     = ("now" "(" ")" | "timestamp" "(" text ")") [("+" | "-") "duration" "(" text ")"]
 * path     = name {"." name | "[" (text | index) "]"}
 * </pre>
 */
final class ConditionParser {
    private static final int MAX_DEPTH = 32;
    private static final String OPERAND =
            "key, value, headers, timestamp, offset, partition, has(), size(), a text in quotes, a number, true, false, null, now()"
                    + ". Write value.NAME for a field";
    private static final Map<String, IntPredicate> ORDERS =
            Map.of("<", sign -> sign < 0, "<=", sign -> sign <= 0, ">", sign -> sign > 0, ">=", sign -> sign >= 0);

    private static final Expression TIMESTAMP = Candidate::timestamp;

    private final Tokens tokens;
    private final TimeParser times;
    private final boolean matchCase;
    private final Projection key = new Projection();
    private final Projection value = new Projection();
    private final List<Variable> variables = new ArrayList<>(); // of the calls of exists around the current token
    private int depth;

    private record Variable(String name, Projection fields) {}

    private record Literal(Object constant, int position) implements Expression {
        @Override
        public Object of(Candidate record) {
            return constant;
        }
    }

    /** @param asText differs from {@code asJson} for a whole key or value */
    private record Path(Expression asJson, Expression asText, Projection fields) implements Expression {
        @Override
        public Object of(Candidate record) {
            return asText.of(record);
        }
    }

    private ConditionParser(String source, boolean matchCase) {
        this.tokens = new Tokens(source);
        this.times = new TimeParser(tokens, InstantSource.system());
        this.matchCase = matchCase;
    }

    /** @throws BrokerException INVALID_PARAMS with the column of the mistake */
    static Expression parse(String source, boolean matchCase) {
        ConditionParser parser = new ConditionParser(source, matchCase);
        Expression condition = parser.or();
        if (!parser.tokens.peek().isEmpty()) {
            throw parser.tokens.wrong("==, !=, <, <=, >, >=, in, &&, ||");
        }
        return condition;
    }

    private Expression or() {
        return chain("||", true, () -> chain("&&", false, this::relation));
    }

    /** @param decisive the result of a part after which the others do not count */
    private Expression chain(String operator, boolean decisive, Supplier<Expression> part) {
        List<Expression> parts = new ArrayList<>();
        do {
            parts.add(part.get());
        } while (tokens.skip(operator));
        return record -> {
            for (Expression next : parts) {
                record.work(1);
                if (next.holdsFor(record) == decisive) {
                    return decisive;
                }
            }
            return !decisive;
        };
    }

    private Expression relation() {
        boolean isLiteral = tokens.isText() || Values.number(tokens.peek()) != null;
        Expression left = operand();
        if (tokens.skip("in")) {
            Expression all = tokens.skip("[") ? list(left) : asJson(operand());
            return record -> Values.isIn(left.of(record), all.of(record), record);
        }
        if (tokens.peek().equals("==") || tokens.peek().equals("!=")) {
            boolean wanted = tokens.next().equals("==");
            Expression right = comparedWith(left, operand());
            Expression first = comparedWith(right, left);
            return record -> Values.areEqual(first.of(record), right.of(record), record) == wanted;
        }
        if (ORDERS.containsKey(tokens.peek())) {
            IntPredicate wanted = ORDERS.get(tokens.next());
            Expression right = comparedWith(left, operand());
            Expression first = comparedWith(right, left);
            return record -> {
                Integer sign = Values.compare(first.of(record), right.of(record), record);
                return sign != null && wanted.test(sign);
            };
        }
        if (isLiteral) {
            throw tokens.wrong("==, !=, <, <=, >, >=, in");
        }
        return left;
    }

    /** Returns {@code operand}, as a time if it is a literal and {@code other} is the record's timestamp, whose unit is known. */
    private Expression comparedWith(Expression other, Expression operand) {
        return operand instanceof Literal literal ? new Literal(constant(other, literal), literal.position) : operand;
    }

    private Object constant(Expression other, Literal literal) {
        if (!other.equals(TIMESTAMP)) {
            return literal.constant;
        }
        if (Values.number(literal.constant.toString()) instanceof Long ms) {
            return Instant.ofEpochMilli(ms);
        }
        return literal.constant instanceof String text ? times.instant(literal.position, text) : literal.constant;
    }

    private Expression list(Expression left) {
        List<Object> elements = new ArrayList<>();
        do {
            elements.add(constant(left, literal("a text in quotes, a number, true, false, null")));
        } while (tokens.skip(","));
        tokens.expect("]");
        return record -> elements;
    }

    private Expression operand() {
        if (++depth > MAX_DEPTH) {
            throw tokens.wrong(tokens.position(), "too many levels", MAX_DEPTH + " inside each other");
        }
        Expression operand = nestedOperand();
        depth--;
        return operand;
    }

    private Expression nestedOperand() {
        for (int i = variables.size() - 1; i >= 0; i--) {
            int index = i;
            if (tokens.skip(variables.get(i).name)) {
                return path(record -> record.variable(index), variables.get(i).fields);
            }
        }
        if (tokens.skip("!")) {
            Expression negated = operand();
            return record -> !negated.holdsFor(record);
        } else if (tokens.skip("(")) {
            return closed(or());
        } else if (tokens.skip("has")) {
            Expression field = argument();
            return record -> field.of(record) != null;
        } else if (tokens.skip("size")) {
            Expression sized = asJson(argument());
            return record -> Values.size(sized.of(record), record);
        } else if (tokens.skip("timestamp")) {
            return tokens.skip("(") ? times.timestamp() : TIMESTAMP;
        } else if (tokens.skip("now")) {
            return times.now();
        } else if (tokens.skip("offset")) {
            return Candidate::offset;
        } else if (tokens.skip("partition")) {
            return Candidate::partition;
        } else if (tokens.skip("headers")) {
            return path(Candidate::headers, new Projection());
        } else if (tokens.skip("key")) {
            return path(new Path(record -> record.key.json(key), record -> record.key.text(), key));
        } else if (tokens.skip("value")) {
            return path(new Path(record -> record.value.json(value), record -> record.value.text(), value));
        }
        return literal(OPERAND);
    }

    private Literal literal(String allowed) {
        int at = tokens.position();
        if (tokens.isText()) {
            return new Literal(tokens.text(), at);
        }
        Object literal = switch (tokens.peek()) {
            case "true" -> true;
            case "false" -> false;
            case "null" -> Values.NULL;
            default -> Values.number(tokens.peek());
        };
        if (literal == null) {
            throw tokens.wrong(allowed);
        }
        tokens.next();
        return new Literal(literal, at);
    }

    private Expression argument() {
        tokens.expect("(");
        return closed(operand());
    }

    private Expression closed(Expression inside) {
        tokens.expect(")");
        return inside;
    }

    private static Expression asJson(Expression operand) {
        if (operand instanceof Path path) {
            path.fields.keepAll();
            return path.asJson;
        }
        return operand;
    }

    private Expression path(Expression root, Projection fields) {
        return path(new Path(root, root, fields));
    }

    private Expression path(Path root) {
        Path path = root;
        while (true) {
            if (tokens.skip("[")) {
                path = tokens.isText() ? field(path, tokens.text()) : element(path);
                tokens.expect("]");
            } else if (tokens.skip(".")) {
                int at = tokens.position();
                String name = tokens.name("the name of a field; other names go in brackets, as in headers[\"a-b\"]");
                if (tokens.skip("(")) {
                    return closed(method(path, name, at));
                }
                path = field(path, name);
            } else {
                return path;
            }
        }
    }

    private static Path field(Path of, String name) {
        Expression field = record -> {
            record.work(1);
            return of.asJson.of(record) instanceof Map<?, ?> object ? object.get(name) : null;
        };
        return new Path(field, field, of.fields.field(name));
    }

    private Path element(Path of) {
        if (!(Values.number(tokens.peek()) instanceof Long index) || index < 0) {
            throw tokens.wrong("a name in quotes, or an index from 0 on");
        }
        tokens.next();
        Expression element = record -> {
            record.work(1);
            return of.asJson.of(record) instanceof List<?> all && index < all.size() ? all.get(index.intValue()) : null;
        };
        return new Path(element, element, of.fields);
    }

    private Expression method(Path of, String name, int at) {
        if (name.equals("exists")) {
            return exists(of);
        }
        if (!List.of("contains", "startsWith", "endsWith").contains(name)) {
            throw tokens.wrong(at, "the function " + Tokens.quoted(name), "contains, startsWith, endsWith, exists");
        }
        String part = cased(tokens.text());
        Predicate<String> test = switch (name) {
            case "contains" -> new TextSearch(part, matchCase)::isIn;
            case "startsWith" -> text -> cased(text).startsWith(part);
            default -> text -> cased(text).endsWith(part);
        };
        return record -> of.of(record) instanceof String text && test.test(record.read(text));
    }

    private String cased(String text) {
        return matchCase ? text : TextSearch.fold(text);
    }

    private Expression exists(Path of) {
        int index = variables.size();
        variables.add(new Variable(tokens.name("a name for the element, as in exists(i, i.price > 10)"), of.fields));
        tokens.expect(",");
        Expression condition = or();
        variables.remove(index);
        return record -> {
            if (of.asJson.of(record) instanceof List<?> all) {
                for (Object element : all) {
                    record.bind(index, element);
                    if (condition.holdsFor(record)) {
                        return true;
                    }
                }
            }
            return false;
        };
    }
}
