// With -DLIBRARY, this is a library whose thread works. Otherwise it is a test that sleeps instead of waiting.
#define _GNU_SOURCE
#include <pthread.h>
#include <unistd.h>

void begin(volatile int* is_done);

#ifdef LIBRARY
static void* work(void* is_done) {
  pthread_setname_np(pthread_self(), "io-thread");
  *(volatile int*)is_done = access(".", R_OK) == 0;
  return NULL;
}

void begin(volatile int* is_done) {
  pthread_t thread;
  pthread_create(&thread, NULL, work, (void*)is_done);
}
#else
int main(void) {
  static volatile int is_done;
  begin(&is_done);
  usleep(1000);
  return !is_done;
}
#endif
