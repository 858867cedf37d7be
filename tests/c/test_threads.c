/* Calls the library from many threads at once, without any lock, and checks every result. */

#include <copartition.h>

#include <pthread.h>
#include <string.h>

#include "check.h"

#define THREADS 8
#define ROUNDS 5000

/* One thread, and the number of its rounds in which all results were correct. */
struct worker {
    pthread_t thread;
    long correct_rounds;
};

static int32_t draw(void *opaque) {
    return (*(int32_t *)opaque)++;
}

static void *run_worker(void *argument) {
    struct worker *worker = argument;
    cop_round_robin round_robin = COP_ROUND_ROBIN_INIT;
    cop_sticky_cache sticky = COP_STICKY_CACHE_INIT;
    int32_t next = 0;
    int round;
    for (round = 0; round < ROUNDS; round++) {
        int32_t partition = COP_UNASSIGNED;
        int32_t coordinator = COP_UNASSIGNED;
        int32_t turn = COP_UNASSIGNED;
        int32_t sticky_partition = COP_UNASSIGNED;
        uint32_t hash = 0;
        const cop_partitioner *java = cop_partitioner_find("java");
        int is_correct = strcmp(cop_partitioner_name(java), "java") == 0;
        is_correct &= cop_partition(java, "user-3", 6, 6, &partition) == COP_STATUS_OK;
        is_correct &= partition == 5;
        is_correct &= cop_hash(java, "ab", 2, &hash) == COP_STATUS_OK;
        is_correct &= hash == 316155434u;
        is_correct &= cop_group_partition("my-group", 50, &coordinator) == COP_STATUS_OK;
        is_correct &= coordinator == 12;
        is_correct &= cop_round_robin_partition(&round_robin, NULL, 0, 7, &turn) == COP_STATUS_OK;
        is_correct &= turn == round % 7;
        is_correct &= cop_sticky_cache_on_new_batch(&sticky, (round + 6) % 7, NULL, 0, 7, draw,
                                                    &next, &sticky_partition) == COP_STATUS_OK;
        is_correct &= sticky_partition == round % 7;
        worker->correct_rounds += is_correct;
    }
    return NULL;
}

int main(void) {
    static struct worker workers[THREADS];
    int i;
    for (i = 0; i < THREADS; i++) {
        CHECK(pthread_create(&workers[i].thread, NULL, run_worker, &workers[i]) == 0);
    }
    for (i = 0; i < THREADS; i++) {
        CHECK(pthread_join(workers[i].thread, NULL) == 0);
        CHECK(workers[i].correct_rounds == ROUNDS);
    }
    return finish_checks("threads", 3 * THREADS);
}
