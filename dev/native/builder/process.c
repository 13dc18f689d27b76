/* The C functions that the image builder's classes and the JDK's libraries expect, for Linux on x86-64. */
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#include "amd64cpufeatures.h"

void unsupported(const char *name) {
    fprintf(stderr, "%s is missing in this executable\n", name);
    abort();
}

/* The processor. Features that are not named here count as absent. */

#define HAS(name) (__builtin_cpu_supports(name) != 0)

void determineCPUFeatures(CPUFeatures *cpu) {
    __builtin_cpu_init();
    *cpu = (CPUFeatures){
        .fCX8 = 1, .fCMOV = 1, .fFXSR = 1, .fMMX = 1, .fSSE = 1, .fSSE2 = 1, .fTSC = 1, .fFLUSH = 1,
        .fSSE3 = HAS("sse3"), .fSSSE3 = HAS("ssse3"), .fSSE4_1 = HAS("sse4.1"), .fSSE4_2 = HAS("sse4.2"),
        .fPOPCNT = HAS("popcnt"), .fLZCNT = HAS("lzcnt"), .fBMI1 = HAS("bmi"), .fBMI2 = HAS("bmi2"), .fADX = HAS("adx"),
        .fAVX = HAS("avx"), .fVZEROUPPER = HAS("avx"), .fAVX2 = HAS("avx2"), .fFMA = HAS("fma"), .fF16C = HAS("f16c"),
        .fAES = HAS("aes"), .fCLMUL = HAS("pclmul"), .fSHA = HAS("sha")};
}

/* The builder passes the needed features with all bits inverted. */
int checkCPUFeatures(const char *inverted) {
    CPUFeatures cpu;
    determineCPUFeatures(&cpu);
    int missing = 0;
    for (size_t i = 0; i < sizeof cpu; i++) missing |= ~inverted[i] & ~((char *) &cpu)[i] & 1;
    return missing;
}

int checkCPUFeaturesOrExit(const char *inverted, const char *message) {
    if (!checkCPUFeatures(inverted)) return 0;
    fprintf(stderr, "%s\n", message);
    exit(1);
}

/* Signals. The handler only counts them, and a Java thread collects them. */

static sem_t arrived;
static atomic_int pending[NSIG];

static void count(int number) {
    int saved = errno;
    pending[number]++;
    sem_post(&arrived);
    errno = saved;
}

int cSunMiscSignal_open(void) { return sem_init(&arrived, 0, 0); }
int cSunMiscSignal_close(void) { return 0; }
int cSunMiscSignal_awaitSemaphore(void) { return sem_wait(&arrived) && errno != EINTR; }
int cSunMiscSignal_signalSemaphore(void) { return sem_post(&arrived); }
int cSunMiscSignal_signalRangeCheck(int number) { return number > 0 && number < NSIG; }
void *cSunMiscSignal_signalHandlerFunctionPointer(void) { return count; }

int cSunMiscSignal_checkPendingSignal(void) {
    for (int number = 1; number < NSIG; number++) {
        if (pending[number] > 0) {
            pending[number]--;
            return number;
        }
    }
    return -1;
}

/* The process and its clocks. */

char *findJavaTZ_md(const char *javaHome);

static int64_t nanos(clockid_t clock) {
    struct timespec now;
    return clock_gettime(clock, &now) ? -1 : now.tv_sec * 1000000000 + now.tv_nsec;
}

void initialize(void) {}
char **getEnviron(void) { return environ; }
int getThreadId(void) { return gettid(); }
int64_t getThreadUserTimeSlow(int thread) { return nanos(~(unsigned) thread << 3 | 5); } /* Linux's id of that clock */
char *SVM_FindJavaTZmd(const char *onlyForWindows, int length) { return findJavaTZ_md(""); }
int openSII(const char *path, int flags, int mode) { return open(path, flags, mode); }
int openatISII(int folder, const char *path, int flags, int mode) { return openat(folder, path, flags, mode); }
int fprintfSD(FILE *file, const char *format, const char *text, int number) { return fprintf(file, format, text, number); }
void *mremapP(void *from, size_t size, size_t newSize, int flags, void *to) { return mremap(from, size, newSize, flags, to); }

int64_t JVM_NanoTime(void *env, void *type) { return nanos(CLOCK_MONOTONIC); }
int64_t JVM_CurrentTimeMillis(void *env, void *type) { return nanos(CLOCK_REALTIME) / 1000000; }

int JVM_ActiveProcessorCount(void) {
    cpu_set_t allowed;
    return sched_getaffinity(0, sizeof allowed, &allowed) ? sysconf(_SC_NPROCESSORS_ONLN) : CPU_COUNT(&allowed);
}

void JVM_BeforeHalt(void) {}
void JVM_Halt(int status) { exit(status); }
int JVM_RaiseSignal(int number) { return raise(number) == 0; }
int JVM_IsUseContainerSupport(void) { return 0; }
int JVM_IsContainerized(void) { return 0; }
void *JVM_FindLibraryEntry(void *library, const char *name) { return dlsym(library, name); }

int jio_snprintf(char *text, size_t size, const char *format, ...) {
    va_list values;
    va_start(values, format);
    int length = vsnprintf(text, size, format, values);
    va_end(values);
    return (size_t) length < size ? length : -1;
}

int jio_fprintf(FILE *file, const char *format, ...) {
    va_list values;
    va_start(values, format);
    int length = vfprintf(file, format, values);
    va_end(values);
    return length;
}
