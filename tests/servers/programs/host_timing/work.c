// A correct server with two threads. Its arguments name a piece of work and its size. It aborts if
// the work has gone wrong, and asserts that it is done after 20 s.
#include <assert.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#define NOPS ".rept 30; nop; .endr"

static volatile int is_done, is_released;
static pthread_t main_thread;

static void* watch(void* joins) {
  sleep(2);
  is_released = 1;
  if (joins) is_done = pthread_join(main_thread, NULL) == 0;
  sleep(18);
  char path[256];
  snprintf(path, sizeof path, "%s/sdk.jsonl", getenv("ANTITHESIS_OUTPUT_DIR"));
  dprintf(open(path, O_WRONLY | O_APPEND | O_CREAT, 0644),
          "{\"antithesis_assert\": {\"hit\": true, \"must_hit\": true, \"id\": \"done\", "
          "\"assert_type\": \"always\", \"display_type\": \"Always\", \"message\": \"done\", "
          "\"condition\": %s}}\n",
          is_done ? "true" : "false");
  for (;;) pause();
}

static char* allocate(long size) {
  return mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
}

static void compute(long n) {
  while (n--) __asm__ volatile("push $0; pop %%rax;" NOPS ::: "rax");
}

static void work(const char* name, long n) {
  if (strcmp(name, "pop") == 0) {
    compute(n);
  } else if (strcmp(name, "popf") == 0) {
    while (n--) __asm__ volatile("push $0; popf;" NOPS ::: "cc");
  } else if (strcmp(name, "pushf") == 0) {
    for (unsigned short flags = 0; n--; assert((flags & 0x100) == 0))
      __asm__ volatile("pushfw; popw %0;" NOPS : "=r"(flags));
  } else if (strcmp(name, "ignore") == 0) {
    signal(SIGTRAP, SIG_IGN);
    compute(n);
    raise(SIGTRAP);
  } else if (strcmp(name, "pause") == 0) {
    while (n--) __builtin_ia32_pause();
  } else if (strcmp(name, "count") == 0) {
    static long bytes;  // Neither the registers nor the flags show its progress.
    bytes = n * 4096;
    while (__atomic_sub_fetch(&bytes, 4096, __ATOMIC_SEQ_CST) != 0) continue;
  } else if (strcmp(name, "spin") == 0) {
    while (!is_released) continue;
  } else if (strcmp(name, "zero") == 0) {
    assert(read(open("/dev/zero", O_RDONLY), allocate(n), n) == n);
  } else if (strcmp(name, "peak") == 0) {
    munmap(memset(allocate(n), 1, n), n);
  } else if (strcmp(name, "print") == 0) {
    assert(write(STDOUT_FILENO, allocate(n), n) == n);
  } else if (strcmp(name, "leave") == 0) {
    sleep(n);
    pthread_exit(NULL);
  } else {
    abort();
  }
}

int main(int count, char** arguments) {
  assert(count == 3);
  pthread_t thread;
  main_thread = pthread_self();
  pthread_create(&thread, NULL, watch, strcmp(arguments[1], "leave") == 0 ? &thread : NULL);
  sleep(1);
  work(arguments[1], atof(arguments[2]));
  is_done = 1;
  fputs("done\n", stderr);
  for (;;) pause();
}
