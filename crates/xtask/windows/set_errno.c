/* Provides _set_errno, which the prebuilt librdkafka for Windows calls but the C library of Debian's
 * mingw-w64 lacks. `cargo xtask dist` links this file into the CLI. */

#include <errno.h>

static errno_t set_errno(int value) {
    errno = value;
    return 0;
}

/* librdkafka expects the function in a DLL, so it calls it through this import pointer. */
errno_t (*__imp__set_errno)(int) = set_errno;
