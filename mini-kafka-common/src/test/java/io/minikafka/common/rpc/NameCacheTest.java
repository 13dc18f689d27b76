package io.minikafka.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case has a process of its own, because Java reads the times once. */
final class NameCacheTest {
    @ParameterizedTest
    @CsvSource({"-Dother=7, 1 1", "-Dsun.net.inetaddr.ttl=7, 7 1"})
    void javaKeepsNamesForASecondUnlessTheOperatorHasSetATime(String option, String seconds)
            throws IOException, InterruptedException {
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-exports=java.base/sun.net=ALL-UNNAMED",
                        option,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Times.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        String output = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(java.waitFor()).isZero();
        assertThat(output).isEqualTo(seconds);
    }

    /** Prints how long Java keeps an address, and that a name is unknown. */
    static final class Times {
        public static void main(String[] args) throws ReflectiveOperationException {
            NameCache.shorten();
            Class<?> policy = Class.forName("sun.net.InetAddressCachePolicy");
            System.out.print(policy.getMethod("get").invoke(null) + " "
                    + policy.getMethod("getNegative").invoke(null));
        }
    }
}
