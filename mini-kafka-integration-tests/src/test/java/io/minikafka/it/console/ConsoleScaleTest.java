package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console with 2,000 more topics and groups. */
@Tag("browser")
final class ConsoleScaleTest extends ConsoleTestBase {
    private static final int MANY = 2000;
    private static final int AT_ONCE = 100;

    @BeforeAll
    void manyTopicsAndGroups() {
        Pages.prepare(rpc);
        for (int first = 0; first < MANY; first += AT_ONCE) {
            List<?> topics = IntStream.range(first, first + AT_ONCE)
                    .mapToObj(i -> Map.of("name", "topic-" + i, "partitions", 1))
                    .toList();
            rpc.call("createTopics", Map.of("topics", topics));
        }
        for (int i = 0; i < MANY; i++) {
            rpc.commit("a-consumer-" + i, "topic-" + i, 0, 0);
        }
    }

    /** Prints the times, and does not assert on them. */
    @Test
    void everyPageAppears() {
        for (Pages.Page page : Pages.of("bookings", "baristas")) {
            long began = System.nanoTime();
            visit(page.address());
            browser.awaitAny(page.shown());
            long visited = System.nanoTime();
            open(page.address());
            browser.awaitAny(page.shown());
            System.out.printf(
                    "%s: %d ms by a link, %d ms with loading the console%n",
                    page.address(), (visited - began) / 1_000_000, (System.nanoTime() - visited) / 1_000_000);
            assertThat(browser.textsOf("main .error:not(.refused), #outage:not([hidden])"))
                    .filteredOn(text -> !text.isEmpty())
                    .as(page.address())
                    .isEmpty();
        }
        browser.assertNoComplaints();
    }

    @Test
    void allGroupsAreCountedAndCanBeFound() {
        open("overview");
        browser.awaitText("#groups", "2,002");

        visit("groups");
        browser.awaitText("main tbody tr", "baristas"); // it has members
        browser.awaitText("main .rest", "and 1,802 more");
        browser.clickText("main .rest", "Show more");
        browser.awaitText("main .rest", "and 1,302 more");
        browser.type("[name=find]", "TOPIC-1999");
        browser.await().until(d -> browser.textsOf("main tbody a").equals(List.of("a-consumer-1999")));

        visit("topics/topic-1999/groups");
        browser.find("tr[data-key=a-consumer-1999]");
        visit("topics?find=topic-1999");
        browser.find("tr[data-key=topic-1999]");
    }
}
