// Two threads check and take the last seat, without any call or lock of the C library in between.
//
//   seats [fixed] [copies] [blocks] [clock]
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

static char** options;
static atomic_int seats;
static pthread_barrier_t start;
static int is_fixed, copies, blocks, reads_clock;

static int has(const char* name) {
  char** option = options;
  while (*option != NULL && strcmp(*option, name) != 0) ++option;
  return *option != NULL;
}

static void on_trap(int signal) { (void)signal; }

static long nanoseconds(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000000000 + now.tv_nsec;
}

static void* buy(void* unused) {
  static char buffer[1 << 22];
  static atomic_long latest;
  pthread_barrier_wait(&start);
  if (copies) {
    void* to = buffer;
    size_t size = sizeof buffer;
    __asm__ volatile("rep stosb" : "+D"(to), "+c"(size) : "a"(0) : "memory");
  }
  for (int i = 0; reads_clock && i < 20; ++i) {
    const long before = latest, now = nanoseconds();
    if (now < before) exit(2);
    latest = now;
  }
  int one = 1;
  if (is_fixed) atomic_compare_exchange_strong(&seats, &one, 0);
  else if (seats > 0) --seats;
  return unused;
}

int main(int count, char** words) {
  options = words + (count > 0);
  is_fixed = has("fixed"), copies = has("copies"), blocks = has("blocks"), reads_clock = has("clock");
  sigset_t all, afterwards;
  sigfillset(&all);
  if (blocks) signal(SIGTRAP, on_trap), pthread_sigmask(SIG_BLOCK, &all, NULL);
  pthread_barrier_init(&start, NULL, 2);
  for (int round = 0; round < 10; ++round) {
    pthread_t other;
    seats = 1;
    pthread_create(&other, NULL, buy, NULL);
    buy(NULL);
    pthread_join(other, NULL);
    if (seats < 0) return puts("sold twice"), 1;
  }
  pthread_sigmask(SIG_BLOCK, NULL, &afterwards);
  return blocks && !sigismember(&afterwards, SIGTRAP) ? 2 : 0;
}
