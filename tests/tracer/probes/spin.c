// Spins until a flag is set after 20 ms. The argument says how: by a "thread", by a "signal", or by
// a thread while the loop keeps "count" of its rounds, or keeps taking a "lock" that the thread
// needs.
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static volatile sig_atomic_t is_released;
static volatile long rounds;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static void release(int signal) { is_released = signal; }

static void* sleep_and_release(void* unused) {
  usleep(20000);
  pthread_mutex_lock(&lock);
  release(1);
  pthread_mutex_unlock(&lock);
  return unused;
}

static long now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000000000L + time.tv_nsec;
}

int main(int count, char** arguments) {
  const long start = now();
  pthread_t thread;
  if (count != 2) return 2;
  if (strcmp(arguments[1], "signal") == 0) {
    signal(SIGALRM, release);
    ualarm(20000, 0);
  } else {
    pthread_create(&thread, NULL, sleep_and_release, NULL);
  }
  if (strcmp(arguments[1], "count") == 0) {
    for (; !is_released; ++rounds) __builtin_ia32_pause();
  }
  while (strcmp(arguments[1], "lock") == 0 && !is_released) {
    pthread_mutex_lock(&lock);
    __asm__ volatile(".rept 200; nop; .endr");  // Most points of the loop have the lock.
    pthread_mutex_unlock(&lock);
  }
  while (!is_released) continue;
  printf("released after %ld ms, at %ld ns\n", (now() - start) / 1000000, now());
  return 0;
}
