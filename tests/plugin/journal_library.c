/* A small C library for tests/cli/library_test.cpp: a list of records, with a choice of flaws. */
#include "tests/plugin/journal_library.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

struct journal_records {
  size_t count;
  struct journal_record* items;
};

struct journal {
  int flaw, is_appending;
  struct journal_records own, *records;
};

static struct journal_records shared_records;
static unsigned long appends_in_total;
static struct journal* first_journal;

struct journal* journal_open(int flaw) {
  struct journal* j = (struct journal*)calloc(1, sizeof *j);
  j->flaw = flaw;
  j->records = flaw == JOURNAL_SHARES_RECORDS ? &shared_records : &j->own;
  return j;
}

void journal_close(struct journal* j) {
  assert(!j->is_appending);
  free(j->own.items);
  free(j);
}

void journal_append(struct journal* j, const char* bytes, size_t size) {
  struct journal_records* all = j->records;
  j->is_appending = 1;
  if (j->flaw == JOURNAL_COUNTS_APPENDS || j->flaw == JOURNAL_OVERFLOWS) ++appends_in_total;
  assert(j->flaw != JOURNAL_OVERFLOWS || all->count < 2);
  j->is_appending = 0;
  all->items = (struct journal_record*)realloc(all->items, ++all->count * sizeof *all->items);
  all->items[all->count - 1].size = size;
  memcpy(all->items[all->count - 1].bytes, bytes, size);
}

const struct journal_record* journal_at(const struct journal* j, size_t index) {
  return index < j->records->count ? &j->records->items[index] : NULL;
}

unsigned long journal_token(struct journal* j) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  if (j->flaw == JOURNAL_USES_ADDRESS) return (unsigned long)j;
  if (j->flaw == JOURNAL_REMEMBERS_FIRST) {
    if (first_journal == NULL) first_journal = j;
    return first_journal == j;
  }
  return (unsigned long)rand() + (unsigned long)now.tv_nsec + (unsigned long)time(NULL);
}
