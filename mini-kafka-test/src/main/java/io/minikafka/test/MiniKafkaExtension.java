package io.minikafka.test;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Starts the broker of a class with {@link MiniKafkaTest} at its first use, and resets it between the tests. JUnit closes it with the
 * class. With Spring, the application context starts and closes it instead.
 */
final class MiniKafkaExtension implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(MiniKafkaExtension.class);
    private static final String SPRING = "org.springframework.test.context.junit.jupiter.SpringExtension";

    static {
        FirstStart.prepare(); // Spring, for one, has much else to do first
    }

    /** The broker of a class. A nested class that uses the broker of its outer class does not own it. */
    @SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource
    private record Started(MiniKafka kafka, BrokerSpec spec, boolean isOwned)
            implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        /** Adds the topics of a nested class, if this broker can serve it. Such classes may start in parallel. */
        Optional<Started> sharedWith(BrokerSpec wanted) {
            synchronized (kafka) {
                if (!wanted.fits(kafka, spec.settings())) {
                    return Optional.empty();
                }
                wanted.createTopics(kafka);
                return Optional.of(new Started(kafka, wanted, false));
            }
        }

        @Override
        public void close() {
            if (isOwned) {
                kafka.close();
            }
        }
    }

    /** The broker on which a test has begun. Spring may replace the context and its broker before the test ends. */
    private record Begun(MiniKafka kafka) {}

    @Override
    public void beforeAll(ExtensionContext context) {
        if (!hasSpring(context)) {
            started(annotated(context));
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        MiniKafka kafka = kafka(context);
        kafka.beginTest(
                context.getRequiredTestClass(),
                annotation(annotated(context)).orElseThrow().reset());
        context.getStore(STORE).put(Begun.class, new Begun(kafka));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Begun begun = context.getStore(STORE).remove(Begun.class, Begun.class);
        if (begun == null) { // an earlier extension has skipped or failed the test
            return;
        }
        boolean failed = context.getExecutionException().isPresent();
        try {
            begun.kafka().endTest();
        } catch (AssertionError e) {
            failed = true;
            throw e;
        } finally {
            if (failed) {
                begun.kafka().broker().log().printFor(context.getDisplayName());
            }
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == MiniKafka.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return kafka(context);
    }

    private static MiniKafka kafka(ExtensionContext context) {
        return hasSpring(context)
                ? SpringBroker.of(context)
                : started(annotated(context)).kafka();
    }

    /** The first call for a class comes before its tests, and so from one thread. */
    private static Started started(ExtensionContext annotated) {
        Started started = annotated.getStore(STORE).get(annotated.getUniqueId(), Started.class);
        if (started == null) {
            started = start(annotated);
            annotated.getStore(STORE).put(annotated.getUniqueId(), started);
        }
        return started;
    }

    private static Started start(ExtensionContext annotated) {
        BrokerSpec own = BrokerSpec.of(annotation(annotated).orElseThrow(), UnaryOperator.identity());
        Optional<Started> outer =
                annotated.getParent().flatMap(MiniKafkaExtension::findAnnotated).map(MiniKafkaExtension::started);
        BrokerSpec wanted = outer.map(running -> own.within(running.spec())).orElse(own);
        return outer.flatMap(running -> running.sharedWith(wanted))
                .orElseGet(() -> new Started(wanted.start(), wanted, true));
    }

    private static ExtensionContext annotated(ExtensionContext context) {
        return findAnnotated(context)
                .orElseThrow(() -> new IllegalStateException(context.getDisplayName() + " has no @MiniKafkaTest"));
    }

    /** The context of the innermost class that has the annotation. */
    private static Optional<ExtensionContext> findAnnotated(ExtensionContext context) {
        return classes(context).filter(each -> annotation(each).isPresent()).findFirst();
    }

    private static Optional<MiniKafkaTest> annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getRequiredTestClass(), MiniKafkaTest.class);
    }

    private static boolean hasSpring(ExtensionContext context) {
        return classes(context)
                .map(ExtensionContext::getRequiredTestClass)
                .flatMap(test -> AnnotationSupport.findRepeatableAnnotations(test, ExtendWith.class).stream())
                .flatMap(extensions -> Arrays.stream(extensions.value()))
                .anyMatch(extension -> extension.getName().equals(SPRING));
    }

    /** The contexts of the test's class and of those in which it is nested, from the inside out. */
    private static Stream<ExtensionContext> classes(ExtensionContext context) {
        return Stream.iterate(
                        context, Objects::nonNull, each -> each.getParent().orElse(null))
                .filter(each -> each.getTestClass().isPresent()
                        && !each.getTestClass().equals(each.getParent().flatMap(ExtensionContext::getTestClass)));
    }
}
