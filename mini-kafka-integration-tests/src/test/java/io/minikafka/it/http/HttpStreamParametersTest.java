package io.minikafka.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.RawHttp;
import io.minikafka.doubles.RawHttp.Response;
import io.minikafka.it.HttpTestBase;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** What a wrong request for a stream is told: query, status and a part of the message. */
final class HttpStreamParametersTest extends HttpTestBase {
    private static final String WRONG = """
            partition=9 | 404 | no partition 9
            partition=-1 | 400 | partition is "-1"
            partition=x | 400 | partition is "x"
            from=yesterday | 400 | from is "yesterday"; allowed: earliest, latest
            from=-5 | 400 | from is "-5"
            until=99999999999999999999 | 400 | until is
            follow=yes | 400 | follow is "yes"; allowed: true or false
            limit=0 | 400 | limit is "0"
            form=earliest | 400 | there is no parameter "form"; allowed: decode, filter, follow, from
            from=1&from=2 | 400 | the parameter from comes 2 times
            where=key%3D1 | 400 | where has "=" at column 4, after "key"; allowed: ==
            matchCase=1 | 400 | matchCase is "1"; allowed: true or false
            filter=%zz | 400 | cannot be decoded
            """;

    @Test
    void aRequestThatIsWrongIsToldWhatIsAllowed() throws IOException {
        start();
        createTopic(connect(), "orders", 1);
        RawHttp http = http();

        for (String line : WRONG.lines().toList()) {
            String[] parts = line.split(" \\| ", -1);
            Response refused = http.get("/topics/orders/stream?" + parts[0]);

            assertThat(refused.status()).as(line).isEqualTo(Integer.parseInt(parts[1]));
            assertThat(refused.message()).contains(parts[2]);
        }
        assertThat(http.get("/topics/nothing/stream").status()).isEqualTo(404);
        assertThat(http.get("/topics/orders/stream", "Last-Event-ID: 7").message())
                .contains("Last-Event-ID is \"7\"");
    }
}
