// The workload of durability_test.cpp, for any database. Transaction n adds row n, removes row
// n - kRows and sets a counter to n, so the counter determines all contents.
//
// With the last argument "create", the program fills the database and exits. Otherwise it checks
// the database, prints "found N", and prints "committed N" after each further transaction. It exits
// after printing "damaged: ...".
#pragma once

#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string_view>

namespace ledger {

constexpr long kRows = 12;

inline void require(bool holds, const char* problem) {
  if (holds) return;
  std::printf("damaged: %s\n", problem);
  std::exit(1);
}

/// Rows have between one byte and three pages, and no two have the same sectors.
inline std::string_view row(long n) {
  static char bytes[9000];
  const long size = 1 + n * 2657 % 9000;
  for (long i = 0; i < size; ++i) bytes[i] = static_cast<char>(n + i + i / 251 * (n / 256 + 1));
  return {bytes, static_cast<std::size_t>(size)};
}

/// `Database` has `commit(n)`, `counter()`, and `scan(visit)`, which visits the rows in order.
template <class Database>
int run(Database& database, std::string_view last_argument) {
  if (last_argument == "create") {
    for (long n = 1; n <= kRows; ++n) database.commit(n);
    sync();
    return 0;
  }
  long n = database.counter();
  long next = n - kRows + 1;
  database.scan([&](long key, std::string_view value) {
    require(key == next++, "a row is missing or should not exist");
    require(value == row(key), "a row has the wrong contents");
  });
  require(next == n + 1, "the rows do not match the counter");
  for (std::printf("found %ld\n", n);; std::printf("committed %ld\n", n)) {
    std::fflush(stdout);
    usleep(1000);  // This lets a crash strike a database that never syncs.
    database.commit(++n);
  }
}

}  // namespace ledger
