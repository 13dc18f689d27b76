package io.minikafka.compatibility.suite;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

/** Kafka's Scala tests read their parameters from the display name. They are written for JUnit 5, which adds no quotes or spaces. */
public final class PlainNames implements InvocationInterceptor {
    static String of(ExtensionContext context) {
        return context.getDisplayName().replace("\"", "").replace(" = ", "=");
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> setUp, ExtensionContext context)
            throws Throwable {
        if (!context.getRequiredTestClass().getPackageName().equals("kafka.api")) {
            invocation.proceed();
            return;
        }
        invocation.skip();
        ReflectionSupport.invokeMethod(
                setUp.getExecutable(),
                context.getRequiredTestInstance(),
                new Info(of(context), context.getTags(), context.getTestClass(), context.getTestMethod()));
    }

    private record Info(
            String getDisplayName, Set<String> getTags, Optional<Class<?>> getTestClass, Optional<Method> getTestMethod)
            implements TestInfo {}
}
