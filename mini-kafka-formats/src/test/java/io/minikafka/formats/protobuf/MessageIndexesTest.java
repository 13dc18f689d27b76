package io.minikafka.formats.protobuf;

import static io.minikafka.formats.Samples.forSeeds;
import static io.minikafka.formats.protobuf.Protos.parse;
import static io.minikafka.formats.protobuf.Protos.parseOld;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import io.minikafka.common.formats.ParsedSchema;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An index counts the messages that the text of an id declares. */
final class MessageIndexesTest {
    private static final String EVENTS = """
            syntax = "proto3";
            package shop;
            message Events {
              map<string, string> labels = 1;
              message Paid { int64 cents = 2; }
              message Refunded { int64 refund_cents = 2; }
            }
            """;

    /** The message that has this index inside the first one. */
    private static String nested(ParsedSchema schema, int index) {
        return schema.messageName(ByteBuffer.wrap(new byte[] {4, 0, (byte) (2 * index)}))
                .orElseThrow();
    }

    @Test
    void aMapFieldDeclaresNoMessage() {
        ParsedSchema schema = parse(EVENTS);

        assertThat(nested(schema, 0)).isEqualTo("shop.Events.Paid");
        assertThat(nested(schema, 1)).isEqualTo("shop.Events.Refunded");
        assertThatThrownBy(() -> nested(schema, 2)).hasMessageContaining("no message at the indexes [0, 2]");
        assertThat(schema.encode("{}", "Events.Refunded")).containsExactly(4, 0, 2);
        assertThat(Protos.descriptor(schema).getMessageType(0).getNestedTypeList())
                .extracting(DescriptorProto::getName)
                .containsExactly("Paid", "Refunded", "LabelsEntry");
    }

    @Test
    void theTextOfADescriptorDeclaresAnEntryThatItsIndexesCount() {
        ParsedSchema schema = parse(parseOld(EVENTS).serialized());

        assertThat(schema.text()).containsSubsequence("message LabelsEntry", "message Paid");
        assertThatThrownBy(() -> nested(schema, 0)).hasMessageContaining("no message at the indexes [0, 0]");
        assertThat(nested(schema, 1)).isEqualTo("shop.Events.Paid");
        assertThat(schema.hasMessageAfterMap()).isFalse();
        assertThat(schema.fingerprint(false)).isNotEqualTo(parse(EVENTS).fingerprint(false));
        assertThat(schema.fingerprint(true)).isEqualTo(parse(EVENTS).fingerprint(true));
    }

    @Test
    void anOldIdIsReadAsBeforeAndGetsNoRecordThatReadersDisagreeAbout() {
        ParsedSchema schema = parseOld(EVENTS);

        assertThat(nested(schema, 0)).isEqualTo("shop.Events.Paid");
        assertThat(nested(schema, 1)).isEqualTo("shop.Events.Paid");
        assertThat(nested(schema, 2)).isEqualTo("shop.Events.Refunded");
        assertThat(schema.encode("{}", "")).containsExactly(0);
        assertThatThrownBy(() -> schema.encode("{}", "shop.Events.Paid"))
                .hasMessageContaining("register the schema again");
        assertThatThrownBy(() -> schema.encode("{}", "Events.Paid")).hasMessageContaining("register the schema again");
    }

    @Test
    @Tag("slow")
    void eachFormOfAFileKeepsItsIndexesWhenItIsPrinted() {
        forSeeds(50, random -> {
            String text = "syntax = 'proto2'; message M { " + body(random, 2) + " }";
            ProtobufSchema declared = parse(text);
            ProtobufSchema ofProtoc = parseOld(text);
            ProtobufSchema printed = parse(ofProtoc.serialized());
            ProtobufSchema normalized =
                    printed.textWithoutCountedMapEntries().map(Protos::parse).orElse(printed);

            assertThat(printed.messagePositions()).isEqualTo(ofProtoc.messagePositions());
            assertThat(parseOld(printed.text()).messagePositions()).isEqualTo(ofProtoc.messagePositions());
            assertThat(parse(declared.serialized()).messagePositions()).isEqualTo(declared.messagePositions());
            assertThat(normalized.messagePositions()).isEqualTo(declared.messagePositions());
            assertThat(normalized.fingerprint(true)).isEqualTo(ofProtoc.fingerprint(true));
            assertThat(declared.hasMessageAfterMap())
                    .isEqualTo(!declared.messagePositions().equals(ofProtoc.messagePositions()))
                    .isEqualTo(!declared.fingerprint(false).equals(ofProtoc.fingerprint(false)));
        });
    }

    private static String body(Random random, int depth) {
        StringBuilder body = new StringBuilder();
        for (int i = random.nextInt(5); i > 0; i--) {
            body.append(
                    switch (random.nextInt(depth > 0 ? 7 : 4)) {
                        case 0, 1, 2 -> "map<string, int32> m%d = %1$d; ".formatted(i);
                        case 3 -> "optional bool b%d = %1$d; ".formatted(i);
                        case 4 -> "optional group G%d = %1$d {} ".formatted(i);
                        default -> "message N" + i + " { " + body(random, depth - 1) + "} ";
                    });
        }
        return body.toString();
    }
}
