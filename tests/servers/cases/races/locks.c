/* Two threads sell the last item, again and again. The argument chooses how they lock. */
#include <assert.h>
#include <pthread.h>
#include <string.h>
#include <unistd.h>

static pthread_mutex_t shelf = PTHREAD_MUTEX_INITIALIZER, till = PTHREAD_MUTEX_INITIALIZER;
static const char *style;
static int stock;

static int is(const char *name) { return strcmp(style, name) == 0; }

static void *sell(void *is_second) {
  const int inverts = is_second && (is("inverted") || is("sleepy"));
  pthread_mutex_lock(inverts ? &till : &shelf);
  const int is_available = stock > 0;
  if (is("sleepy")) usleep(1000);
  if (is("split")) pthread_mutex_unlock(&shelf), pthread_mutex_lock(&shelf);
  pthread_mutex_lock(inverts ? &shelf : &till);
  stock -= is_available;
  assert(stock >= 0);
  pthread_mutex_unlock(&till);
  pthread_mutex_unlock(&shelf);
  return NULL;
}

int main(int count, char **words) {
  for (style = words[count - 1];; usleep(50000)) {
    pthread_t threads[2];
    stock = 1;
    for (int i = 0; i < 2; ++i) pthread_create(&threads[i], NULL, sell, i ? threads : NULL);
    for (int i = 0; i < 2; ++i) pthread_join(threads[i], NULL);
  }
}
