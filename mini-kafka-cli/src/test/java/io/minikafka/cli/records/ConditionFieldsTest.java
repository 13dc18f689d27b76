package io.minikafka.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConditionFieldsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            value.invoiceId == "value.other"        | value.invoiceId; did you mean invoice_id?
            value.invoice_id.startsWith('x')        | ``
            value.items[0].sku == 'a' && offset > 1 | ``
            value.items.exists(i, i.Sku == 'a')     | value.items.Sku; did you mean sku?
            has(value["unit price"])                | value["unit price"]; value has invoice_id, items, note
            value.note == null && key == 'k'        | ``
            value["a\\"b"] == 1                      | value["a\\"b"]; value has invoice_id, items, note
            key.id == 1                             | key.id; key has no fields
            headers['trace_id'] == 'a'              | headers.trace_id; did you mean trace-id?
            """)
    void namesTheFieldsThatNoRecordHas(String condition, String missing) {
        ConditionFields fields = new ConditionFields(condition);

        fields.see("value", "{\"invoice_id\":\"a\",\"items\":[{},{\"sku\":1}],\"note\":null}".getBytes(UTF_8));
        fields.see("value", "[{\"items\":[".getBytes(UTF_8));
        fields.see("key", "no JSON".getBytes(UTF_8));
        fields.seeHeader("trace-id");

        assertThat(String.join("\n", fields.missing())).isEqualTo(missing);
    }
}
