package io.minikafka.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.PublicApi;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The comparison with the last release finds each kind of break, and lets the API grow. */
final class PublicApiTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            class A { public void m() {} }       | class A {}                                        | no longer has: void m()
            class A { public void m() {} }       | class A { protected void m() {} }                 | no longer has: void m()
            class A { public void m() {} }       | class A { public final void m() {} }              | no longer has: void m()
            class A { public void m() {} }       | class A { public static void m() {} }             | no longer has: void m()
            class A { public A() {} }            | class A { public A() throws Exception {} }        | no longer has: new()
            interface A { long m(); }            | interface A { Long m(); }                         | no longer has: abstract long m()
            class A { public Class<Long> f; }    | class A { public Class<Byte> f; }                 | no longer has: java.lang.Class<java.lang.Long> f
            class A extends Error {}             | class A extends Exception {}                      | no longer has: is a java.lang.Error
            class A {}                           | final class A {}                                  | no longer has: class
            class A { public class B {} }        | class A { class B {} }                            | A$B is gone
            enum A { X, Y }                      | enum A { X }                                      | no longer has: final static io.minikafka.A Y
            interface A {}                       | interface A { void m(); }                         | now demands: abstract void m()
            @interface A { int m() default 0; }  | @interface A { int m(); }                         | now demands: abstract int m()
            """)
    void aBreakIsNamed(String before, String after, String expected) throws IOException, ClassNotFoundException {
        assertThat(breaks(before, after)).anyMatch(line -> line.endsWith(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            interface A { void m(); }            | interface A { default void m() {} default void n() {} }
            final class A { public void m() {} } | class A { public final void m() {} }
            class A { public void m() {} }       | class A extends B {} class B { public final void n() {} public void m() {} }
            """)
    void anAdditionIsNoBreak(String before, String after) throws IOException, ClassNotFoundException {
        assertThat(breaks(before, after)).isEmpty();
    }

    private List<String> breaks(String before, String after) throws IOException, ClassNotFoundException {
        PublicApi stored = PublicApi.parse(compile("before", before).text());
        return compile("after", after).breaksSince(stored);
    }

    private PublicApi compile(String version, String code) throws IOException, ClassNotFoundException {
        Path classes = Files.createDirectory(folder.resolve(version));
        Path source = Files.writeString(classes.resolve("A.java"), "package io.minikafka; public " + code);
        String[] arguments = {"-proc:none", "-cp", classes.toString(), "-d", classes.toString(), source.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            return PublicApi.of(List.of(loader.loadClass("io.minikafka.A")));
        }
    }
}
