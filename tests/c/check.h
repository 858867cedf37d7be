/* A minimal test harness for the C tests. It counts each CHECK and prints those that fail. */

#ifndef CHECK_H
#define CHECK_H

#include <stdio.h>

static long checks;
static long failures;

#define CHECK(condition) check((condition), #condition, __FILE__, __LINE__)

static void check(int passed, const char *condition, const char *file, int line) {
    checks++;
    if (!passed) {
        failures++;
        fprintf(stderr, "%s:%d: %s\n", file, line, condition);
    }
}

/* Prints a summary and returns main's exit status: 0 if `expected` checks ran and all passed. */
static int finish_checks(const char *suite, long expected) {
    printf("%s: %ld checks, %ld failed\n", suite, checks, failures);
    if (checks != expected) {
        fprintf(stderr, "%s: wanted %ld checks, ran %ld\n", suite, expected, checks);
    }
    return failures != 0 || checks != expected;
}

#endif
