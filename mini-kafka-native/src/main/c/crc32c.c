/* CRC-32C with the instruction of SSE 4.2, for Substitutions.java. */
#include <nmmintrin.h>
#include <stdint.h>
#include <string.h>

uint32_t mini_kafka_crc32c(uint32_t crc, const uint8_t *bytes, int length) {
    uint64_t sum = crc, word;
    for (; length >= 8; bytes += 8, length -= 8) {
        memcpy(&word, bytes, 8);
        sum = _mm_crc32_u64(sum, word);
    }
    while (length-- > 0) sum = _mm_crc32_u8(sum, *bytes++);
    return sum;
}
