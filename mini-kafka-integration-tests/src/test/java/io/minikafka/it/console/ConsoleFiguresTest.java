package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The figures that pages show first, and their age. */
@Tag("browser")
@Tag("black-box")
final class ConsoleFiguresTest extends ConsoleTestBase {
    @Test
    void aTopicBeginsWithItsRecordsAndItsRetention() {
        rpc.call("createTopics", "{'topics':[{'name':'table','configs':{'cleanup.policy':'compact'}}]}");

        open("topics/bookings/settings");

        browser.awaitText("#facts", "120 records in 6 partitions");
        browser.awaitText("#facts", "retention 1 d");
        browser.find("tr[data-key='retention.ms']:first-child");
        visit("topics/table");
        browser.awaitText("#facts", "compacted · retention unlimited");
    }

    @Test
    void staleDataShowsItsAgeAndAnUnknownRateIsNotZero() {
        open("overview");
        browser.awaitText("#written", "/s");

        browser.script("""
                const send = fetch;
                let release;
                const held = new Promise(resolve => release = resolve);
                window.fetch = (path, init) => held.then(() => send(path, init));
                const {samples} = await import('/app/samples.js');
                window.resume = () => new Promise(resolve => {
                    samples.last = null;
                    samples.addEventListener('sample', () => resolve(document.querySelector('#written').textContent));
                    release();
                });""");

        assertThat(browser.find("#stale").getText()).containsPattern("is \\d.* s old");
        assertThat(browser.script("return resume()")).isEqualTo("–");
        browser.awaitGone("#stale:not([hidden])");
    }

    @Test
    void aSlowRefreshPausesForFiveSecondsUnlessSomethingChangedMeanwhile() {
        open("transactions");

        Object pauses = browser.script("""
                const {poll} = await import('/app/poll.js');
                const pauses = [];
                let now = 0;
                performance.now = () => now;
                for (const hasChanged of [false, true]) {
                    pauses.push(await new Promise(resolve => {
                        window.setTimeout = (_, ms) => resolve(ms);
                        const again = poll(async () => { now += 3000; }, {everyMs: 1000, signal: new AbortController().signal});
                        if (hasChanged) again();
                    }));
                }
                return pauses;""");

        assertThat(pauses).isEqualTo(List.of(5000L, 0L));
    }
}
