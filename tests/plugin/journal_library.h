// The interface of journal_library.c.
#pragma once

#include <stddef.h>  // NOLINT(modernize-deprecated-headers): this is a C header

enum {
  JOURNAL_CORRECT,
  JOURNAL_COUNTS_APPENDS,   // It has a global counter that it never reads.
  JOURNAL_SHARES_RECORDS,   // All handles use one global list.
  JOURNAL_REMEMBERS_FIRST,  // It sets a global variable once.
  JOURNAL_USES_ADDRESS,
  JOURNAL_OVERFLOWS,  // An assertion fails at the third record.
};

struct journal;
struct journal_record {
  size_t size;
  char bytes[128];
};

struct journal* journal_open(int flaw);
void journal_close(struct journal* j);
void journal_append(struct journal* j, const char* bytes, size_t size);
/// Returns null beyond the last record.
const struct journal_record* journal_at(const struct journal* j, size_t index);
/// Normally it depends on the clocks and on `rand`.
unsigned long journal_token(struct journal* j);
