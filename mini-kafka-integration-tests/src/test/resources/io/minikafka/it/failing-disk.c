/*
 * A disk in memory with a volatile write cache. FUSE shows it as one file, on which a loop device carries a real file system.
 *
 * Usage: failing-disk CONTROL_FILE MEBIBYTES SEED IMAGE_FILE
 *
 * With "concurrent" as its seed, it serves many requests at once, as a cloud volume does, and has no write cache that it could lose.
 *
 * FailingDisk.java compiles and runs this program, and steers it through the control file, which both map into memory. The
 * benchmarks do the same in SlowDisk.java.
 */
#define FUSE_USE_VERSION 31

#include <errno.h>
#include <fcntl.h>
#include <fuse.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#define BLOCK_BYTES 4096
#define NANOS_PER_SECOND 1000000000L
#define STALL_POLL_MICROSECONDS 10000

/* FailingDisk.Mode has the same order. */
enum mode { NORMAL, CUT_AT_NEXT_FLUSH, POWERLESS, STALLED, POOL_FULL };

struct control {
    int64_t mode;
    int64_t bad_block; /* reads of it fail until it is written; 0 for none */
    int64_t latency_microseconds; /* of each request */
    int64_t megabytes_per_second; /* of reads and writes together; 0 for no limit */
};

/* What a block held before a write that has not been flushed. */
struct undo {
    size_t block;
    char content[BLOCK_BYTES];
};

static volatile struct control *control;
static char *disk;
static size_t disk_bytes;
static bool *was_written; /* for each block */
static struct undo *unflushed;
static size_t unflushed_count;
static size_t unflushed_capacity;
static bool is_concurrent;
static int64_t busy_until_nanos; /* guarded by the next */
static pthread_mutex_t turns = PTHREAD_MUTEX_INITIALIZER;

static void *require(void *memory) {
    if (memory == NULL || memory == MAP_FAILED) {
        perror("failing-disk");
        exit(EXIT_FAILURE);
    }
    return memory;
}

/* A request waits until the disk has transferred the bytes of all earlier ones and its own, and then for the latency. */
static void take_time(size_t bytes) {
    while (control->mode == STALLED) {
        usleep(STALL_POLL_MICROSECONDS);
    }
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    int64_t end_nanos = now.tv_sec * NANOS_PER_SECOND + now.tv_nsec;
    int64_t rate = control->megabytes_per_second;
    if (rate > 0 && bytes > 0) {
        pthread_mutex_lock(&turns);
        if (busy_until_nanos < end_nanos) {
            busy_until_nanos = end_nanos;
        }
        busy_until_nanos += (int64_t) bytes * 1000 / rate;
        end_nanos = busy_until_nanos;
        pthread_mutex_unlock(&turns);
    }
    end_nanos += control->latency_microseconds * 1000;
    struct timespec end = {end_nanos / NANOS_PER_SECOND, end_nanos % NANOS_PER_SECOND};
    clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &end, NULL);
}

static bool is_bad(size_t block) {
    return control->bad_block != 0 && (size_t) control->bad_block == block;
}

static void remember(size_t block) {
    if (unflushed_count == unflushed_capacity) {
        unflushed_capacity = 2 * unflushed_capacity + 1;
        unflushed = require(realloc(unflushed, unflushed_capacity * sizeof *unflushed));
    }
    struct undo *undo = &unflushed[unflushed_count++];
    undo->block = block;
    memcpy(undo->content, disk + block * BLOCK_BYTES, BLOCK_BYTES);
}

/* Each block falls back to a random one of the contents that it has had since the last flush. */
static void lose_some_writes(void) {
    for (size_t i = unflushed_count; i-- > 0;) {
        if (rand() % 2 == 0) {
            memcpy(disk + unflushed[i].block * BLOCK_BYTES, unflushed[i].content, BLOCK_BYTES);
        }
    }
}

static int on_getattr(const char *path, struct stat *status, struct fuse_file_info *file) {
    *status = (struct stat) {.st_mode = S_IFREG | 0600, .st_nlink = 1, .st_size = disk_bytes};
    return 0;
}

static int on_open(const char *path, struct fuse_file_info *file) {
    file->direct_io = 1;
    return 0;
}

static int on_read(const char *path, char *target, size_t bytes, off_t position, struct fuse_file_info *file) {
    take_time(bytes);
    size_t start = position;
    if (start >= disk_bytes) {
        return 0;
    }
    size_t end = start + bytes < disk_bytes ? start + bytes : disk_bytes;
    for (size_t block = start / BLOCK_BYTES; block * BLOCK_BYTES < end; block++) {
        if (is_bad(block)) {
            return -EIO;
        }
    }
    memcpy(target, disk + start, end - start);
    return end - start;
}

static int on_write(const char *path, const char *source, size_t bytes, off_t position, struct fuse_file_info *file) {
    take_time(bytes);
    size_t end = position + bytes;
    if (control->mode == POWERLESS || end > disk_bytes) {
        return -EIO;
    }
    for (size_t block = position / BLOCK_BYTES; block * BLOCK_BYTES < end; block++) {
        if (control->mode == POOL_FULL && !was_written[block]) {
            return -ENOSPC;
        }
        was_written[block] = true;
        if (!is_concurrent) {
            remember(block);
        }
        if (is_bad(block)) {
            control->bad_block = 0;
        }
    }
    memcpy(disk + position, source, bytes);
    return bytes;
}

static int on_fsync(const char *path, int only_data, struct fuse_file_info *file) {
    take_time(0);
    if (control->mode == CUT_AT_NEXT_FLUSH) {
        lose_some_writes();
        control->mode = POWERLESS;
    }
    unflushed_count = 0;
    return control->mode == POWERLESS ? -EIO : 0;
}

int main(int count, char **arguments) {
    if (count != 5) {
        fputs("Usage: failing-disk CONTROL_FILE MEBIBYTES SEED IMAGE_FILE\n", stderr);
        return EXIT_FAILURE;
    }
    control = require(mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, open(arguments[1], O_RDWR), 0));
    disk_bytes = strtoul(arguments[2], NULL, 10) << 20;
    disk = require(calloc(disk_bytes, 1));
    was_written = require(calloc(disk_bytes / BLOCK_BYTES, sizeof *was_written));
    is_concurrent = strcmp(arguments[3], "concurrent") == 0;
    srand(strtoul(arguments[3], NULL, 10));

    struct fuse_operations operations = {
        .getattr = on_getattr, .open = on_open, .read = on_read, .write = on_write, .fsync = on_fsync};
    char *in_foreground[] = {arguments[0], "-f", is_concurrent ? "-omax_threads=32" : "-s", arguments[4]};
    return fuse_main(4, in_foreground, &operations, NULL);
}
