package io.minikafka.formats.protobuf;

import static io.minikafka.formats.protobuf.Protos.parse;
import static io.minikafka.formats.protobuf.Protos.proto3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.JsonFormat;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.MessageIndexes;
import io.minikafka.testing.RandomValues;
import io.minikafka.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProtobufCodecTest {
    private static final ProtobufSchema ORDERS = parse(Protos.PROTO3);
    private static final ProtobufSchema DESCRIPTORS =
            parse(Protos.base64(DescriptorProtos.getDescriptor().toProto()));

    /** What is left of an order without the defaults of its fields. */
    private static String decodeOrder(ByteBuffer payload) {
        return ORDERS.decode(payload)
                .replaceAll("\"\\w+\":(\"\"|\\{}|\\[]|0\\.0)(?=[,}])", "")
                .replaceAll(",+", ",")
                .replace("{,", "{")
                .replace(",}", "}");
    }

    private static ByteBuffer hex(String digits) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(digits.replace(" ", "")));
    }

    private static ByteBuffer first(ByteString message) {
        return ByteString.copyFrom(new byte[1]).concat(message).asReadOnlyByteBuffer();
    }

    private static ByteString field(int number, ByteString value) {
        return UnknownFieldSet.newBuilder()
                .addField(
                        number,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(value)
                                .build())
                .build()
                .toByteString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"customer_name\":\"O'Brien <&=> \\\\u003c é\",\"rank\":0,\"account\":\"18446744073709551615\"}",
                "{\"lines\":{\"a\":{\"count\":\"-3\",\"price\":1.5}},\"states\":[\"PAID\",77],\"flags\":{\"-1\":true}}",
                "{\"at\":\"2026-01-02T03:04:05.006Z\",\"extra\":{\"@type\":\"x/shop.v1.Order.Line\",\"count\":\"1\"},\"note\":[null]}"
            })
    void jsonComesBackWithTheNamesOfTheFile(String json) {
        ByteBuffer payload = ByteBuffer.wrap(ORDERS.encode(json, ""));

        assertThat(decodeOrder(payload)).isEqualTo(json);
        assertThat(payload.position()).isZero();
    }

    @Test
    void fieldsWithoutPresenceAreShownWithTheirDefaults() {
        ProtobufSchema bills = proto3("""
                enum Kind { CASH = 0; }
                message Bill { bool paid = 1; int32 tries = 2; Kind kind = 3; string id = 4; repeated int32 all = 5;
                  map<string, int32> by = 6; optional bool seen = 7; Bill next = 8; oneof to { string name = 9; } }""");
        String json = "{\"paid\":false,\"tries\":0,\"kind\":\"CASH\",\"id\":\"\",\"all\":[],\"by\":{}}";

        assertThat(bills.decode(hex("00"))).isEqualTo(json);
        assertThat(bills.encode(json, "")).containsExactly(0);
    }

    @Test
    void defaultsCountForTheSizeOfTheJson() {
        ProtobufSchema schema = proto3("message M { repeated M all = 1; bool " + "a".repeat(400) + " = 2; }");

        assertThatThrownBy(() -> schema.decode(hex("00" + "0a00".repeat(50_000))))
                .hasMessageContaining("16777216 bytes");
    }

    @Test
    void generatedClassesAndTheSchemaReadEachOther() {
        Seeds.range(100).forAll(inputs -> {
            long whole = inputs.draw(RandomValues::anyLong);
            double real = inputs.draw(RandomValues::anyDouble) + 0.0; // Protobuf's JSON parser reads -0.0 as 0.0
            byte[] bytes = inputs.draw(random -> RandomValues.bytes(random, 255));
            List<String> names =
                    inputs.draw(random -> RandomValues.list(random, 0, 3, next -> RandomValues.string(next, 255)));
            DescriptorProto.Builder generated = DescriptorProto.newBuilder().addAllReservedName(names);
            generated
                    .addFieldBuilder()
                    .setNumber((int) whole)
                    .setType(FieldDescriptorProto.Type.forNumber(1 + Math.floorMod(whole, 18)));
            generated
                    .getOptionsBuilder()
                    .addUninterpretedOption(UninterpretedOption.newBuilder()
                            .setPositiveIntValue(whole)
                            .setNegativeIntValue(whole)
                            .setDoubleValue(real)
                            .setStringValue(ByteString.copyFrom(bytes)));
            Message sent = DescriptorProto.parseFrom(generated.build().toByteString());
            byte[] payload = ByteString.copyFrom(
                            MessageIndexes.write(sent.getDescriptorForType().getIndex()))
                    .concat(sent.toByteString())
                    .toByteArray();
            DescriptorProto.Builder read = DescriptorProto.newBuilder();

            JsonFormat.parser().merge(DESCRIPTORS.decode(ByteBuffer.wrap(payload)), read);

            assertThat(read.build()).isEqualTo(sent);
            assertThat(DESCRIPTORS.encode(JsonFormat.printer().print(sent), "DescriptorProto"))
                    .isEqualTo(payload);
        });
    }

    @Test
    void aMessageIsChosenByNameWithOrWithoutThePackage() {
        assertThat(ORDERS.encode("{\"count\":1}", "Order.Line"))
                .isEqualTo(ORDERS.encode("{\"count\":1}", "shop.v1.Order.Line"))
                .isEqualTo(hex("04 00 00 08 02").array());
        assertThat(ORDERS.messageName(hex("04 00 00 08 02"))).contains("shop.v1.Order.Line");
        assertThatThrownBy(() -> ORDERS.encode("{}", "Bill"))
                .hasMessageContaining("no message Bill; it has [shop.v1.Order, shop.v1.Order.Line]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            04 00 00 08 02 | {"count":"1"}
            02 00 18 07 | {"rank":7}
            18 07 | {"rank":7}
            0a 01 41 | {"customer_name":"A"}
            '' | {}
            00 18 07 f8 01 01 | {"rank":7}
            """)
    void indexesMayBeMissing(String payload, String json) {
        assertThat(decodeOrder(hex(payload))).isEqualTo(json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            02 06 | no message at the indexes [3]
            00 0a 05 41 | the data is no shop.v1.Order
            00 18 07 00 | the data is no shop.v1.Order
            00 18 07 0c | the data is no shop.v1.Order
            00 0a 01 ff | UTF-8
            00 08 01 | customer_name has the wrong wire type
            """)
    void aPayloadMustDecodeToItsLastByte(String payload, String reason) {
        assertThatThrownBy(() -> ORDERS.decode(hex(payload)))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining(reason);
        assertThatThrownBy(() -> ORDERS.validate(hex(payload))).isInstanceOf(FormatException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"colour\":1}",
                "{\"rank\":-1}",
                "{\"account\":1e-999999999}",
                "{\"rank\":1e999999999}",
                "{\"token\":\"\",\"account\":1}",
                "[]",
                "{rank:1}",
                "{} {}",
                ""
            })
    void jsonThatDoesNotFitIsRefused(String json) {
        assertThatThrownBy(() -> ORDERS.encode(json, "")).isInstanceOf(FormatException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'token':'n/a'}                                   | /token
            {'token':1234}                                    | /token
            {'at':'2026-02-31T00:00:00Z'}                     | /at
            {'at':'26-1-1T0:0:0Z'}                            | /at
            {'at':'2026-01-01T00:00:00.1234567891Z'}          | /at
            {'at':'2026-01-01T00:00:00+25:99'}                | /at
            {'weights':[1,3.4028236e38]}                      | /weights/1
            {'note':{'id':9007199254740993}}                  | /note/id
            {'note':[1e999]}                                  | /note/0
            {'parent':{'who':'\\ud800'}}                      | /parent/who
            {'extra':{'@type':'x/shop.v1.Order','token':true}} | /extra/token
            {'extra':{'@type':'x/google.protobuf.Timestamp','value':'2026-13-01T00:00:00Z'}} | /extra/value
            """)
    void aValueThatTheLibraryWouldTurnIntoAnotherIsRefused(String json, String path) {
        assertThatThrownBy(() -> ORDERS.encode(json.replace('\'', '"'), ""))
                .hasMessageStartingWith("at " + path + ": the value is");
    }

    @Test
    void groupsExtensionsAndRequiredFieldsAreRead() {
        ProtobufSchema legacy = parse(Protos.PROTO2);

        assertThat(legacy.decode(hex("02 02 08 01 23 0a 01 41 24")))
                .isEqualTo("{\"id\":1,\"item\":[{\"name\":\"A\"}]}");
        assertThat(legacy.decode(hex("00 52 01 41"))).contains("hint");
        assertThatThrownBy(() -> legacy.decode(hex("02 02"))).hasMessageContaining("required fields: id");
        assertThatThrownBy(() -> legacy.encode("{}", "Legacy")).hasMessageContaining("required fields: id");
    }

    @Test
    void dataIsNestedAtMost100DeepAlsoThroughAny() {
        ByteString plain = ByteString.EMPTY;
        ByteString packed = ByteString.EMPTY;
        for (int depth = 1; depth < 100; depth++) {
            plain = field(11, plain);
            packed = field(
                    9,
                    Any.newBuilder()
                            .setTypeUrl("x/shop.v1.Order")
                            .setValue(packed)
                            .build()
                            .toByteString());
        }

        assertThat(ORDERS.decode(first(plain)).split("\"parent\":")).hasSize(100);
        for (ByteString deeper : List.of(field(11, plain), packed)) {
            assertThatThrownBy(() -> ORDERS.decode(first(deeper))).hasMessageContaining("more than 100 deep");
        }
    }

    @Test
    void aMessageWithManyFieldsTakesManySteps() {
        String fields = IntStream.range(2, 1000)
                .mapToObj(i -> "bool a" + i + " = " + i + ";")
                .collect(Collectors.joining());
        ProtobufSchema wide = proto3("message M { repeated M all = 1; " + fields + " }");

        assertThatThrownBy(() -> wide.encode("{\"all\":[" + "{},".repeat(40_000) + "1]}", ""))
                .hasMessageContaining("1000000 steps");
        assertThatThrownBy(() -> wide.decode(hex("00" + "0a00".repeat(40_000)))).hasMessageContaining("1000000 steps");
    }

    @Test
    void valuesAndTheSizeOfTheJsonAreBounded() {
        ProtobufSchema schema = proto3("message M { repeated bool a = 1; string b = 2; }");

        assertThatThrownBy(() -> schema.decode(first(field(1, ByteString.copyFrom(new byte[1_000_000])))))
                .hasMessageContaining("1000000 steps");
        assertThatThrownBy(() -> schema.decode(first(field(2, ByteString.copyFrom(new byte[3 << 20])))))
                .hasMessageContaining("16777216 bytes");
    }
}
