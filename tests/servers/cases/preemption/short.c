// Three threads do one short thing each. With `spin`, they take a lock whose loop counts its rounds.
#include <pthread.h>
#include <stdatomic.h>

static atomic_int stock = 1, is_locked;
static atomic_long rounds;

static void* sell(void* unused) {
  if (stock > 0) --stock;
  return unused;
}

static void* sell_under_lock(void* unused) {
  while (atomic_exchange(&is_locked, 1)) ++rounds, __builtin_ia32_pause();
  for (int i = 0; i < 100; ++i) sell(unused);
  is_locked = 0;
  return unused;
}

int main(int count, char** words) {
  pthread_t threads[3];
  for (int i = 0; i < 3; ++i) pthread_create(&threads[i], 0, count > 1 ? sell_under_lock : sell, words);
  for (int i = 0; i < 3; ++i) pthread_join(threads[i], 0);
  return stock < 0;
}
