package io.minikafka.cli.records;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Passes lines on, and names the right option if the first one shows that they are no records of their own. */
record FormatHint(Lines lines, String name, InputWarnings warnings) implements Lines {
    private static final int SEEN_BYTES = 500;

    @Override
    public byte[] next() throws IOException {
        byte[] line = lines.next();
        if (line != null && lines.lineNumber() == 1) {
            look(new String(line, 0, Math.min(line.length, SEEN_BYTES), StandardCharsets.UTF_8).strip());
        }
        return line;
    }

    @Override
    public long lineNumber() {
        return lines.lineNumber();
    }

    private void look(String first) {
        String title = "\"?\\p{L}[\\p{L}\\w ]++\"?";
        if (first.matches("(?s)((CreateTime|LogAppendTime|Partition|Offset):\\d+|NO_TIMESTAMP|NO_HEADERS)\t.*")) {
            warnings.requireMeant(
                    name,
                    "looks like the output of kafka-console-consumer, whose labels and nulls would become data; --json reads what kcat -J exports");
        } else if (first.matches("[\\[{]|\\[\\s*\\{.*")) {
            warnings.tell(
                    name,
                    "looks like a JSON document, but each line becomes a record; --json reads exported records, --json-values other values, and --whole writes it as one",
                    "");
        } else if (name.matches("(?i).*\\.[ct]sv") || first.matches(title + "([,;\t]" + title + "){2,}")) {
            warnings.tell(
                    name, "looks like a table, but each line becomes a record as it is; --csv reads its rows", "");
        }
    }
}
