/* A minimal Node.js addon that does what copartition's Partitioner#partition does. Its time is the
 * lower bound ("floor") for any native call. It exports:
 *
 * - bound(n), which returns a function from a key (a Buffer or a string) to one of n partitions.
 *   This is the cheapest form: a method that unwraps a native object to get n takes twice as long.
 * - noop(), which reads no argument.
 * - threadTime(), the thread's CPU time in nanoseconds. */
#include <node_api.h>
#include <stdlib.h>
#include <time.h>

#include "floor_murmur2.h"

#define STACK_BUFFER_SIZE 1024

static napi_value partition_key(napi_env env, napi_value key, uint32_t n)
{
    napi_valuetype type;
    napi_value result;
    void *data;
    size_t len;
    char text[STACK_BUFFER_SIZE];
    napi_typeof(env, key, &type);
    if (type == napi_string) {
        napi_get_value_string_utf8(env, key, text, STACK_BUFFER_SIZE, &len);
        if (len < STACK_BUFFER_SIZE - 4) {
            napi_create_uint32(env, floor_partition(text, len, n), &result);
            return result;
        }
        /* The string may have been truncated, so read it again into a buffer of its size. */
        napi_get_value_string_utf8(env, key, NULL, 0, &len);
        data = malloc(len + 1);
        napi_get_value_string_utf8(env, key, data, len + 1, &len);
        napi_create_uint32(env, floor_partition(data, len, n), &result);
        free(data);
        return result;
    }
    if (napi_get_buffer_info(env, key, &data, &len) != napi_ok) {
        napi_throw_type_error(env, NULL, "key must be a string or a Buffer");
        return NULL;
    }
    napi_create_uint32(env, floor_partition(data, len, n), &result);
    return result;
}

static napi_value bound_partition(napi_env env, napi_callback_info info)
{
    size_t count = 1;
    napi_value key;
    void *n;
    napi_get_cb_info(env, info, &count, &key, NULL, &n);
    return partition_key(env, key, *(uint32_t *)n);
}

static napi_value noop(napi_env env, napi_callback_info info)
{
    (void)env, (void)info;
    return NULL;
}

static napi_value thread_time(napi_env env, napi_callback_info info)
{
    struct timespec time;
    napi_value result;
    (void)info;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    napi_create_double(env, (double)time.tv_sec * 1e9 + (double)time.tv_nsec, &result);
    return result;
}

static napi_value bound(napi_env env, napi_callback_info info)
{
    size_t count = 1;
    napi_value argument, function;
    uint32_t *n = malloc(sizeof *n); /* Never freed: it lives as long as the process. */
    napi_get_cb_info(env, info, &count, &argument, NULL, NULL);
    napi_get_value_uint32(env, argument, n);
    napi_create_function(env, NULL, 0, bound_partition, n, &function);
    return function;
}

NAPI_MODULE_INIT()
{
    napi_property_descriptor properties[] = {
        {"bound", NULL, bound, NULL, NULL, NULL, napi_enumerable, NULL},
        {"noop", NULL, noop, NULL, NULL, NULL, napi_enumerable, NULL},
        {"threadTime", NULL, thread_time, NULL, NULL, NULL, napi_enumerable, NULL},
    };
    napi_define_properties(env, exports, sizeof properties / sizeof *properties, properties);
    return exports;
}
