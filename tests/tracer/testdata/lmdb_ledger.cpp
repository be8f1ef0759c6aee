// The ledger in LMDB. Usage: lmdb_ledger write|writemap sync|nosync [create]
#include <lmdb.h>

#include "ledger.h"

namespace {

class LmdbLedger {
 public:
  explicit LmdbLedger(unsigned flags) {
    check(mdb_env_create(&environment_));
    check(mdb_env_set_mapsize(environment_, std::size_t{4} << 20));
    check(mdb_env_open(environment_, ".", flags, 0644));
  }

  void commit(long n) {
    begin(0);
    const std::string_view value = ledger::row(n);
    put(n, value.data(), value.size());
    put(kCounter, &n, sizeof n);
    if (long old = n - ledger::kRows; old > 0) {
      MDB_val key = {sizeof old, &old};
      check(mdb_del(transaction_, table_, &key, nullptr));
    }
    check(mdb_txn_commit(transaction_));
  }

  long counter() {
    begin(MDB_RDONLY);
    long number = kCounter;
    MDB_val key = {sizeof number, &number};
    MDB_val value = {};
    check(mdb_get(transaction_, table_, &key, &value));
    number = number_in(value);
    mdb_txn_abort(transaction_);
    return number;
  }

  template <class Visit>
  void scan(Visit visit) {
    begin(MDB_RDONLY);
    MDB_cursor* cursor = nullptr;
    check(mdb_cursor_open(transaction_, table_, &cursor));
    for (MDB_val key = {}, value = {}; mdb_cursor_get(cursor, &key, &value, MDB_NEXT) == 0;) {
      if (number_in(key) == kCounter) continue;
      visit(number_in(key), {static_cast<const char*>(value.mv_data), value.mv_size});
    }
    mdb_cursor_close(cursor);
    mdb_txn_abort(transaction_);
  }

 private:
  static constexpr long kCounter = 0;  // The key of the counter.

  static void check(int error) { ledger::require(error == 0, mdb_strerror(error)); }
  static long number_in(const MDB_val& bytes) {
    long number = 0;
    ledger::require(bytes.mv_size == sizeof number, "a number has the wrong size");
    std::memcpy(&number, bytes.mv_data, sizeof number);
    return number;
  }
  void begin(unsigned flags) {
    check(mdb_txn_begin(environment_, nullptr, flags, &transaction_));
    check(mdb_dbi_open(transaction_, nullptr, MDB_INTEGERKEY, &table_));
  }
  void put(long number, const void* bytes, std::size_t size) {
    MDB_val key = {sizeof number, &number};
    MDB_val value = {size, const_cast<void*>(bytes)};
    check(mdb_put(transaction_, table_, &key, &value, 0));
  }

  MDB_env* environment_ = nullptr;
  MDB_txn* transaction_ = nullptr;
  MDB_dbi table_ = 0;
};

}  // namespace

int main(int count, char** arguments) {
  if (count < 3) return 2;
  LmdbLedger database((std::strcmp(arguments[1], "writemap") == 0 ? MDB_WRITEMAP : 0U) |
                      (std::strcmp(arguments[2], "nosync") == 0 ? MDB_NOSYNC : 0U));
  return ledger::run(database, arguments[count - 1]);
}
