package io.minikafka.it.console;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.console.IrregularTopic.Stored;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Compares paging, search, counts and downloads with a plain read of the topic. */
@Tag("browser")
final class ConsoleCompletenessTest extends ConsoleTestBase {
    private static final List<Integer> PARTITIONS = List.of(12, 1, 90);
    private static final Comparator<Stored> BY_TIME = Comparator.comparingLong(Stored::timestamp)
            .thenComparingInt(Stored::partition)
            .thenComparingLong(Stored::offset);

    @Test
    void pagesSearchesCountsAndDownloadsHaveEachRecordOnce() {
        Seeds.range(3).forEach(seed -> {
            String topic = "irregular-" + seed;
            IrregularTopic irregular = new IrregularTopic(rpc, topic, new Random(seed));
            irregular.fill(PARTITIONS.get(Math.floorMod(seed, PARTITIONS.size())));
            InetSocketAddress broker = new InetSocketAddress(InetAddress.getLoopbackAddress(), port());
            List<Stored> all = irregular.read(broker, "read_uncommitted");
            List<Stored> needles = all.stream()
                    .filter(each -> each.value().startsWith("needle"))
                    .toList();
            assertThat(needles).hasSizeGreaterThan(400);

            String page = "topics/" + topic;
            assertThat(allPages(page + "?from=earliest")).isEqualTo(merged(all, BY_TIME));
            assertThat(allPages(page)).isEqualTo(merged(reversed(all), BY_TIME.reversed()));
            assertThat(allPages(page + "?search=needle")).isEqualTo(ids(needles, BY_TIME.reversed()));
            assertThat(allPages(page + "?search=needle&from=earliest")).isEqualTo(ids(needles, BY_TIME));

            irregular.endTransactions();
            List<Stored> committed = irregular.read(broker, "read_committed");
            List<Stored> committedNeedles =
                    needles.stream().filter(committed::contains).toList();
            assertThat(download(page + "?from=earliest")).isEqualTo(merged(committed, BY_TIME));
            assertThat(download(page + "?search=needle")).isEqualTo(merged(committedNeedles, BY_TIME));
            browser.click("#count");
            browser.type("dialog [name=by]", "partition" + Keys.ENTER);
            browser.awaitText("#counts strong", "record");
            assertThat(browser.textOf("#counts strong")).isEqualTo(committedNeedles.size() + " records");
        });
        browser.assertNoComplaints();
    }

    /** The lane is fed directly, because a real gap of any width would need a long compaction. */
    @Test
    void readingBackwardsCrossesGapsOfAnyWidthWithFewFetches() {
        open("topics");
        Seeds.range(30).forEach(seed -> {
            Random random = new Random(seed);
            List<Long> offsets = new ArrayList<>();
            for (long offset = 0;
                    offsets.size() < 3000;
                    offset += random.nextInt(400) == 0 ? 1L << random.nextInt(40) : 1) {
                offsets.add(offset);
            }

            Object read = browser.script("""
                const [offsets, perFetch] = arguments;
                return import('./app/pages/topic/lanes.js').then(({ BackwardLane }) => {
                    const lane = new BackwardLane({ partition: 0, start: 0, end: offsets.at(-1) + 9 }, 20);
                    const read = [];
                    for (let fetches = 0; lane.needsFetch && fetches < 5000; fetches++) {
                        const some = offsets.filter((offset) => offset >= lane.fetchAt).slice(0, perFetch);
                        lane.receive(some.map((offset) => ({ offset })), (some.at(-1) ?? Infinity) + 1);
                        read.push(...lane.ready.splice(0).map((record) => record.offset));
                    }
                    return read.join(', ');
                });""", offsets, 5 + random.nextInt(60));

            assertThat("[" + read + "]").isEqualTo(reversed(offsets).toString());
        });
    }

    /** Goes to the last page, and checks that the page before it is the same as on the way there. */
    private List<String> allPages(String address) {
        open(address);
        List<List<String>> pages = new ArrayList<>(List.of(pageOtherThan(List.of())));
        while (browser.all("#more").get(0).isDisplayed()) {
            browser.click("#more");
            pages.add(pageOtherThan(pages.get(pages.size() - 1)));
        }
        browser.click("#previous");
        assertThat(pageOtherThan(pages.get(pages.size() - 1))).isEqualTo(pages.get(pages.size() - 2));
        return pages.stream().flatMap(List::stream).toList();
    }

    private List<String> pageOtherThan(List<String> before) {
        return browser.await().until(d -> {
            List<?> ids = (List<?>) browser.script(
                    "return /first|No records/.test(document.getElementById('record-status')?.textContent)"
                            + " ? [...document.querySelectorAll('[data-record]')].map(e => e.dataset.record) : null");
            return ids == null || ids.equals(before)
                    ? null
                    : ids.stream().map(String.class::cast).toList();
        });
    }

    private List<String> download(String address) throws IOException {
        open(address);
        pageOtherThan(List.of());
        browser.click("#download");
        browser.choose("dialog [name=which]", "all");
        List<String> ids = new ArrayList<>();
        for (String line :
                browser.download("dialog [type=submit]", folder).lines().toList()) {
            JsonNode record = RawClient.JSON.readTree(line);
            ids.add(record.get("partition") + ":" + record.get("offset"));
        }
        browser.clickText("dialog", "Close");
        browser.awaitGone("dialog");
        return ids;
    }

    private static <T> List<T> reversed(List<T> list) {
        List<T> copy = new ArrayList<>(list);
        Collections.reverse(copy);
        return copy;
    }

    private static List<String> ids(List<Stored> records, Comparator<Stored> order) {
        return records.stream().sorted(order).map(Stored::id).toList();
    }

    /** Takes the first of the partitions' next records, again and again. */
    private static List<String> merged(List<Stored> records, Comparator<Stored> order) {
        Map<Integer, List<Stored>> left = records.stream().collect(groupingBy(Stored::partition));
        List<String> ids = new ArrayList<>();
        while (ids.size() < records.size()) {
            ids.add(left.values().stream()
                    .filter(each -> !each.isEmpty())
                    .min(Comparator.comparing(each -> each.get(0), order))
                    .orElseThrow()
                    .remove(0)
                    .id());
        }
        return ids;
    }
}
