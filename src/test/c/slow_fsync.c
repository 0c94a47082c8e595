/*
 * Makes a fast disk look like a cloud disk to one process. Loaded with LD_PRELOAD, it adds DELAY_NANOS to fsync, fdatasync, and writes
 * to files that were opened with O_SYNC or O_DSYNC. Concurrent calls wait concurrently, and throughput is not limited.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define MAX_FDS (1 << 20)

/* Declares "next" as the C library's version of a function. */
#define NEXT(name) \
    static __typeof__(name) *next; \
    if (!next) next = dlsym(RTLD_NEXT, #name)

/* Indexed by file descriptor. Asking the kernel instead would add a system call to every write. */
static volatile char synchronous[MAX_FDS];

static void set_synchronous(int fd, int value) {
    if (fd >= 0 && fd < MAX_FDS) synchronous[fd] = value;
}

static int is_synchronous(int fd) {
    return fd >= 0 && fd < MAX_FDS && synchronous[fd];
}

static void delay(void) {
    struct timespec left = {DELAY_NANOS / 1000000000, DELAY_NANOS % 1000000000};
    while (clock_nanosleep(CLOCK_MONOTONIC, 0, &left, &left) == EINTR) {}
}

/* The bits of O_SYNC include O_DSYNC. */
#define TRACKED_OPEN(name) \
    int name(const char *path, int flags, ...) { \
        NEXT(name); \
        va_list rest; \
        va_start(rest, flags); \
        mode_t mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, mode_t) : 0; \
        va_end(rest); \
        int fd = next(path, flags, mode); \
        set_synchronous(fd, (flags & O_DSYNC) != 0); \
        return fd; \
    }

#define DELAYED(type, name, condition, parameters, arguments) \
    type name parameters { \
        NEXT(name); \
        if (condition) delay(); \
        return next arguments; \
    }

TRACKED_OPEN(open)
TRACKED_OPEN(open64)

int close(int fd) {
    NEXT(close);
    set_synchronous(fd, 0);
    return next(fd);
}

DELAYED(int, fsync, 1, (int fd), (fd))
DELAYED(int, fdatasync, 1, (int fd), (fd))
DELAYED(ssize_t, write, is_synchronous(fd), (int fd, const void *bytes, size_t count), (fd, bytes, count))
DELAYED(ssize_t, writev, is_synchronous(fd), (int fd, const struct iovec *parts, int count), (fd, parts, count))
DELAYED(ssize_t, pwrite, is_synchronous(fd), (int fd, const void *bytes, size_t count, off_t at), (fd, bytes, count, at))
DELAYED(ssize_t, pwrite64, is_synchronous(fd), (int fd, const void *bytes, size_t count, off64_t at), (fd, bytes, count, at))
