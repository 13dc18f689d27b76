package io.minikafka.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of {@link QueueSoak} find each broken promise, and allow what a queue may do. */
final class JobHistoryTest {
    /** Jobs 0 and 1 have one key, and job 0 is due at 10. The events are in the form of {@link JobEvent#parse}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            in order               | 0 | DELIVERED 0 1 0 10, ACCEPTING 0 1 11 11, ACCEPTED 0 1 11 12
            an old delivery        | 0 | ACCEPTING 0 1 11 11, ACCEPTED 0 1 11 12, DELIVERED 0 1 0 900
            rejected               | 0 | REJECTING 0 1 11 11, COPIED 0 1 12 12
            failed too often       | 0 | COPIED 0 4 12 12
            lost, and so passed    | 2 | DELIVERED 0 1 0 10
            early                  | 1 | DELIVERED 0 1 0 9, ACCEPTING 0 1 11 11
            a repeated last one    | 0 | DELIVERED 0 5 0 10, ACCEPTING 0 5 11 11
            over the limit         | 1 | DELIVERED 0 6 0 10, ACCEPTING 0 6 11 11
            dead over the limit    | 1 | COPIED 0 6 12 12
            after its last release | 1 | RELEASED 0 4 11 12, DELIVERED 0 5 13 90, ACCEPTING 0 5 91 91
            dead without a reason  | 1 | COPIED 0 3 12 12
            after its confirmation | 1 | ACCEPTING 0 1 11 11, ACCEPTED 0 1 11 12, DELIVERED 0 1 13 14
            passed                 | 1 | ACCEPTING 0 1 501 501
            after its successor    | 1 | ACCEPTING 0 1 11 11, DELIVERED 0 2 501 502
            a failure is forgotten | 1 | RELEASED 0 1 11 12, DELIVERED 0 1 13 90, ACCEPTING 0 1 91 91
            no backoff             | 1 | RELEASED 0 1 11 12, DELIVERED 0 2 13 14, ACCEPTING 0 2 15 15
            """)
    void findsWhatIsWrong(String name, int wrong, String events) {
        Findings findings = new Findings();
        JobHistory history = new JobHistory(findings);
        history.add(Optional.of("key"), 0, 10);
        history.add(Optional.of("key"), 0, 0);
        for (String line : (events + ", DELIVERED 1 1 400 500, ACCEPTING 1 1 500 500").split(", ", -1)) {
            history.saw(JobEvent.parse(line));
        }

        history.checkDeliveries();
        history.checkConfirmationsAndOrder();

        assertThat(findings.wrong()).as(name).isEqualTo(wrong);
    }
}
