// Its second thread deadlocks with the first after a second. If CRASH is set, it crashes instead.
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

pthread_mutex_t a = PTHREAD_MUTEX_INITIALIZER, b = PTHREAD_MUTEX_INITIALIZER;

void store_order(int* row, int order) { *row = order; }

void lock_a_then_b(void) {
  pthread_mutex_lock(&a);
  sleep(1);
  pthread_mutex_lock(&b);
}

void lock_b_then_a(void) {
  pthread_mutex_lock(&b);
  sleep(1);
  pthread_mutex_lock(&a);
}

void* work(void* unused) {
  if (getenv("CRASH")) {
    sleep(3);
    store_order(0, 4711);
  }
  lock_b_then_a();
  return unused;
}

int main(void) {
  pthread_t worker;
  pthread_create(&worker, 0, work, 0);
  lock_a_then_b();
  pause();
}
