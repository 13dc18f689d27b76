package io.minikafka.common.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One value in DER (X.690), the encoding of keys and certificates: a tag, a length and the content. The JDK has no public class for
 * it. Not for applications.
 */
public final class Der {
    public static final int SEQUENCE = 0x30;
    static final int INTEGER = 0x02;
    static final int OCTET_STRING = 0x04;

    /** In the first byte of a length: the other bits say how many bytes follow. */
    private static final int LONG_FORM = 0x80;

    private static final int MAX_LENGTH_BYTES = 3;

    private final int tag;
    private final byte[] content;

    private Der(int tag, byte[] content) {
        this.tag = tag;
        this.content = content;
    }

    /** Encodes a value whose content is the parts, one after the other. */
    public static byte[] encode(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(content::writeBytes);
        int length = content.size();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < LONG_FORM) {
            out.write(length);
        } else {
            int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
            out.write(LONG_FORM | lengthBytes);
            for (int i = lengthBytes - 1; i >= 0; i--) {
                out.write(length >>> (i * Byte.SIZE));
            }
        }
        out.writeBytes(content.toByteArray());
        return out.toByteArray();
    }

    /** Reads the first value. */
    static Der decode(byte[] encoded) throws IOException {
        return new Der(SEQUENCE, encoded).element(0);
    }

    /** The elements of a sequence. */
    List<Der> elements() throws IOException {
        List<Der> elements = new ArrayList<>();
        int position = 0;
        while (position < content.length) {
            int elementTag = byteAt(position++);
            int length = byteAt(position++);
            if (length >= LONG_FORM) {
                int lengthBytes = length - LONG_FORM;
                require(lengthBytes <= MAX_LENGTH_BYTES);
                length = 0;
                for (int i = 0; i < lengthBytes; i++) {
                    length = (length << Byte.SIZE) | byteAt(position++);
                }
            }
            require(length <= content.length - position);
            elements.add(new Der(elementTag, Arrays.copyOfRange(content, position, position + length)));
            position += length;
        }
        return elements;
    }

    Der element(int index) throws IOException {
        List<Der> elements = elements();
        require(index < elements.size());
        return elements.get(index);
    }

    int tag() {
        return tag;
    }

    byte[] content() {
        return content.clone();
    }

    byte[] encoded() {
        return encode(tag, content);
    }

    /** The value of an integer that is not negative. */
    BigInteger number() {
        return new BigInteger(1, content);
    }

    /** The value of an object identifier, such as {@code 1.2.840.113549}. */
    String identifier() throws IOException {
        int first = byteAt(0);
        StringBuilder text = new StringBuilder().append(first / 40).append('.').append(first % 40);
        long arc = 0;
        for (int i = 1; i < content.length; i++) {
            arc = (arc << 7) | (content[i] & 0x7f);
            if (content[i] >= 0) {
                text.append('.').append(arc);
                arc = 0;
            }
        }
        return text.toString();
    }

    private int byteAt(int position) throws IOException {
        require(position < content.length);
        return Byte.toUnsignedInt(content[position]);
    }

    private static void require(boolean isWhole) throws IOException {
        if (!isWhole) {
            throw new IOException("it is cut or damaged");
        }
    }
}
