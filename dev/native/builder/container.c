/* The limits of a container, from the files of its control groups in version 1 or 2. */
#include <limits.h>
#include <sched.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define UNLIMITED INT64_MAX

/* Reads the number at this position of a file's first line. "max", -1 and a missing file mean that there is no limit. */
static int64_t read_number(const char *group, const char *name, int position) {
    char path[2 * PATH_MAX];
    long long numbers[2] = {-1, -1};
    snprintf(path, sizeof path, "%s/%s", group, name);
    FILE *file = fopen(path, "re");
    if (!file) return UNLIMITED;
    int count = fscanf(file, "%lld %lld", &numbers[0], &numbers[1]);
    fclose(file);
    return count > position && numbers[position] > 0 ? numbers[position] : UNLIMITED;
}

static int64_t least(int64_t one, int64_t other) { return one < other ? one : other; }

static int64_t memory_of(const char *group) {
    return least(read_number(group, "memory.max", 0), read_number(group, "memory.limit_in_bytes", 0));
}

static int64_t processors_of(const char *group) {
    int64_t quota = least(read_number(group, "cpu.max", 0), read_number(group, "cpu.cfs_quota_us", 0));
    int64_t period = least(read_number(group, "cpu.max", 1), read_number(group, "cpu.cfs_period_us", 0));
    return quota == UNLIMITED || period == UNLIMITED ? UNLIMITED : (quota + period - 1) / period;
}

/* The smallest limit of this process's groups and their parents. A container may see its own group as the root. */
static int64_t smallest(const char *controller, int64_t (*limit_of)(const char *)) {
    int64_t found = UNLIMITED;
    char line[PATH_MAX], group[PATH_MAX + 32];
    FILE *groups = fopen("/proc/self/cgroup", "re");
    while (groups && fgets(line, sizeof line, groups)) {
        char *rest = line;
        strsep(&rest, ":");
        char *controllers = strsep(&rest, ":");
        if (!rest || (*controllers && !strstr(controllers, controller))) continue;
        size_t root = snprintf(group, sizeof group, "/sys/fs/cgroup/%s", controllers);
        snprintf(group + root, sizeof group - root, "%s", strsep(&rest, "\n"));
        for (char *end = strchr(group, 0); end; end = strrchr(group + root, '/')) {
            *end = 0;
            found = least(found, limit_of(group));
        }
    }
    if (groups) fclose(groups);
    return found;
}

static int64_t memory, processors;

/* Returns whether there is a limit. */
int svm_container_initialize(int version) {
    cpu_set_t allowed;
    int64_t all_memory = sysconf(_SC_PHYS_PAGES) * sysconf(_SC_PAGESIZE);
    int64_t all_processors = sched_getaffinity(0, sizeof allowed, &allowed) ? sysconf(_SC_NPROCESSORS_ONLN) : CPU_COUNT(&allowed);
    memory = least(all_memory, smallest("memory", memory_of));
    processors = least(all_processors, smallest("cpu", processors_of));
    return memory < all_memory || processors < all_processors;
}

size_t svm_container_physical_memory(void) { return memory; }
int64_t svm_container_memory_limit_in_bytes(void) { return memory; }
int svm_container_active_processor_count(void) { return processors; }
