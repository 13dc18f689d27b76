package io.minikafka.common.serialization;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The default mapper reads back what it writes, and refuses what it would change. */
final class JsonRoundTripTest {
    private static final ZonedDateTime PARIS = ZonedDateTime.parse("2024-02-29T10:15:30.5+01:00[Europe/Paris]");

    record Order(String id, int pieces) {
        public boolean isLarge() {
            return pieces > 10;
        }

        public List<String> getLabels() {
            return List.of(id);
        }

        @JsonProperty("twice")
        public int doubled() {
            return 2 * pieces;
        }
    }

    record Customer(
            String name,
            boolean isNew,
            @JsonProperty("e-mail") String mail) {
        public String getName() {
            return "Dear " + name;
        }
    }

    record Subscription(boolean active, String paid) {
        public boolean isActive() {
            return active && isPaid();
        }

        public boolean isPaid() {
            return paid.equals("fully");
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Paid.class, name = "paid"),
        @JsonSubTypes.Type(value = Refunded.class, name = "refunded")
    })
    sealed interface Event {}

    record Paid(int cents) implements Event {}

    record Refunded(int cents) implements Event {}

    record Envelope<T>(@JsonProperty(required = true) T content) {}

    record Untagged(
            @JsonTypeInfo(use = JsonTypeInfo.Id.NONE) Paid paid) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = Parcel.class, name = "parcel"))
    sealed interface Shipment {}

    record Parcel(int grams, String type) implements Shipment {}

    @JsonFormat(shape = JsonFormat.Shape.NUMBER)
    enum Position {
        FIRST,
        SECOND
    }

    enum Code {
        OK,
        GONE;

        @JsonValue
        int code() {
            return this == OK ? 200 : 410;
        }
    }

    enum Digit {
        @JsonProperty("0")
        ZERO
    }

    record Numbered(
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) Instant at,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER_INT) LocalDate day,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) List<DayOfWeek> days,
            Map<DayOfWeek, DayOfWeek> named,
            Position position,
            Code code,
            Digit digit) {}

    record Options(Optional<Order> order, Optional<Event> event, List<Optional<ZonedDateTime>> times) {}

    record Counts(OptionalInt small, OptionalLong large, OptionalDouble share) {}

    record Formatted(
            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonFormat(pattern = "dd.MM.yyyy")
            Optional<LocalDate> day,

            @JsonFormat(pattern = "yyyy-MM-dd'T'HH:mm:ss'Z'")
            LocalDateTime time) {}

    record Zoned(ZonedDateTime at, Map<ZonedDateTime, BigDecimal> prices) {}

    @SuppressWarnings("ArrayRecordComponent") // Jackson reads arrays of primitives in another way
    record Fields(
            byte tiny,
            short small,
            int count,
            Long big,
            BigInteger huge,
            float single,
            double share,
            boolean flag,
            int[] counts,
            List<Integer> list,
            OptionalInt maybe,
            LocalDate day,
            LocalDateTime time,
            Instant at,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            Duration lasts,
            DayOfWeek weekday,
            Event event) {}

    static Stream<Object> values() {
        return Stream.of(
                new Order("a", 11),
                new Paid(1),
                new Parcel(20, "small"),
                new Numbered(
                        PARIS.toInstant(),
                        PARIS.toLocalDate(),
                        List.of(DayOfWeek.FRIDAY),
                        Map.of(DayOfWeek.MONDAY, DayOfWeek.SUNDAY),
                        Position.SECOND,
                        Code.GONE,
                        Digit.ZERO),
                new Subscription(true, "partly"),
                new Customer("Ann", true, "a@example.com"),
                new Options(
                        Optional.of(new Order("a", 1)),
                        Optional.of(new Refunded(3)),
                        List.of(Optional.of(PARIS), Optional.empty())),
                new Options(Optional.empty(), Optional.empty(), List.of()),
                new Counts(OptionalInt.of(-1), OptionalLong.of(Long.MAX_VALUE), OptionalDouble.of(Double.NaN)),
                new Counts(OptionalInt.empty(), OptionalLong.empty(), OptionalDouble.empty()),
                new Formatted(
                        Optional.of(PARIS.toLocalDate()),
                        PARIS.toLocalDateTime().withNano(0)),
                new Zoned(PARIS, Map.of(PARIS, new BigDecimal("1.10"))));
    }

    @ParameterizedTest
    @MethodSource("values")
    void aValueIsReadBackAsItWas(Object value) {
        assertThat((Object) read(value.getClass(), written(value))).isEqualTo(value);
    }

    @Test
    void derivedFieldsAreWrittenAndOtherUnknownOnesRefused() {
        assertThat(read(Object.class, written(new Order("a", 11))))
                .isEqualTo(Map.of("id", "a", "pieces", 11, "large", true, "labels", List.of("a"), "twice", 22));
        assertThatThrownBy(() -> read(Order.class, "{'id':'a','small':true}")).hasMessageContaining("small");
    }

    @Test
    void anOptionalIsItsValueOrNull() {
        assertThat(written(new Counts(OptionalInt.of(1), OptionalLong.empty(), OptionalDouble.of(0.5))))
                .isEqualTo("{'small':1,'large':null,'share':0.5}");
        assertThat(written(new Formatted(Optional.of(PARIS.toLocalDate()), null)))
                .isEqualTo("{'day':'29.02.2024','time':null}");
        assertThat(written(new Formatted(Optional.empty(), null))).isEqualTo("{'time':null}");
    }

    @Test
    void aComponentThatOlderRecordsLackIsEmptyOrZero() {
        assertThat(read(Options.class, "{}")).isEqualTo(new Options(Optional.empty(), Optional.empty(), null));
        assertThat(read(Fields.class, "{}"))
                .extracting(Fields::count, Fields::big, Fields::share, Fields::flag, Fields::maybe, Fields::day)
                .containsExactly(0, null, 0.0, false, OptionalInt.empty(), null);
        assertThatThrownBy(() -> read(Envelope.class, "{}")).hasMessageContaining("content");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'count':2.9}                          | 2.9
            {'count':1e999999999}                  | int
            {'count':1e-999999999}                 | int
            {'small':-0.5}                         | -0.5
            {'big':9007199254740993.5}             | 9007199254740993.5
            {'huge':2.9}                           | 2.9
            {'tiny':200}                           | 200
            {'single':1e39}                        | 1e39
            {'share':1e400}                        | 1e400
            {'share':9007199254740993}             | 9007199254740993
            {'flag':2}                             | 2
            {'counts':[2.9]}                       | 2.9
            {'list':[2.9]}                         | 2.9
            {'maybe':2.9}                          | 2.9
            {'event':{'cents':2.9,'type':'paid'}}  | 2.9
            {'count':null}                         | null
            {'counts':[null]}                      | null
            {'count':''}                           | `int`
            {'day':'2024-02-29T10:15:30'}          | 2024-02-29T10:15:30
            {'time':'2024-02-29T10:15:30Z'}        | 2024-02-29T10:15:30Z
            {'at':1700000000000}                   | field at: 1700000000000
            {'at':'1700000000000'}                 | field at: 1700000000000
            {'offset':1700000000.5}                | field offset: 1700000000.5
            {'zoned':1700000000}                   | field zoned: 1700000000
            {'lasts':1500}                         | field lasts: 1500
            {'day':20240229}                       | 20240229
            {'weekday':1}                          | field weekday: 1
            {'weekday':'1'}                        | field weekday: 1
            {'list':[1,2.9]}                       | field list[1]:
            {'event':{'type':'paid','cents':null}} | field event.cents:
            {'event':{'type':'paid','type':'x'}}   | Duplicate field 'type'
            {'share':NaN}                          | NaN
            {'count':1                             | end-of-input
            {'count':1,'count':2}                  | count
            {'count':1}{'count':2}                 | Trailing token
            """)
    void whatWouldBeChangedOrDroppedIsRefused(String json, String named) {
        var strict = new JsonDeserializer<>(Fields.class);

        for (var deserializer : List.of(strict, strict.ignoringUnknownFields())) {
            assertThatThrownBy(() -> deserializer.deserialize("t", bytes(json)))
                    .isInstanceOf(SerializationException.class)
                    .hasMessageContaining(named)
                    .message()
                    .hasLineCount(1)
                    .doesNotContain("Feature", "CoercionConfig", "Source");
        }
    }

    @Test
    void aTypeIsWrittenAlsoWhereJavaHasErasedIt() {
        List<Event> events = List.of(new Paid(1), new Refunded(1));

        assertThat(read(Event[].class, written(events))).containsExactlyElementsOf(events);
        assertThat(written(Map.of("a", new Paid(1)))).isEqualTo("{'a':{'type':'paid','cents':1}}");
        assertThat(written(new Envelope<>(new Paid(1)))).isEqualTo("{'content':{'type':'paid','cents':1}}");
        assertThat(written(new Untagged(new Paid(1)))).isEqualTo("{'paid':{'cents':1}}");
    }

    @Test
    void aFieldMayHaveTheNameOfTheTypeProperty() {
        assertThat(read(Shipment.class, "{'type':'parcel','grams':20,'type':'small'}"))
                .isEqualTo(new Parcel(20, "small"));
        assertThatThrownBy(() -> read(Shipment.class, "{'type':'parcel','grams':20,'grams':30}"))
                .hasMessageContaining("grams");
    }

    @Test
    void anUntypedFractionIsADoubleUnlessThatLosesDigits() {
        for (String kept : List.of("0.12345678901234567890123", "9007199254740993.5", "1e400")) {
            assertThat(read(Object.class, "{'a':[" + kept + "]}"))
                    .isEqualTo(Map.of("a", List.of(new BigDecimal(kept))));
            assertThat((Object) read(Map.class, "{'a':" + kept + "}")).isEqualTo(Map.of("a", new BigDecimal(kept)));
        }
        assertThat(read(Object.class, "[1.10, 0.30000000000000004, 0.10000000000000001, 2.500000000000000000, 7]"))
                .isEqualTo(List.of(1.1, 0.1 + 0.2, 0.1, 2.5, 7));
    }

    @Test
    void anotherSpellingOfTheSameValueIsRead() {
        Fields fields = read(Fields.class, """
                {'tiny':-1e2,'small':'7','count':2.0,'big':9007199254740993.0,'huge':1e20,'single':0.1,'share':3,'flag':1,
                 'event':{'cents':2.0,'type':'paid'}}""");

        assertThat(List.of(fields.tiny(), fields.small(), fields.count(), fields.big(), fields.huge()))
                .hasToString("[-100, 7, 2, 9007199254740993, 100000000000000000000]");
        assertThat(List.<Object>of(fields.single(), fields.share(), fields.flag(), fields.event()))
                .containsExactly(0.1f, 3.0, true, new Paid(2));
    }

    private static String written(Object value) {
        return new String(new JsonSerializer<>().serialize("t", value), UTF_8).replace('"', '\'');
    }

    private static <T> T read(Class<T> type, String json) {
        return new JsonDeserializer<>(type).deserialize("t", bytes(json));
    }

    /** Takes JSON with ' for ". */
    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(UTF_8);
    }
}
