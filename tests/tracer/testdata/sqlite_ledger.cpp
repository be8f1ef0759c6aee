// The ledger in SQLite. Usage: sqlite_ledger JOURNAL_MODE SYNCHRONOUS [create]
#include <sqlite3.h>

#include "ledger.h"

namespace {

class SqliteLedger {
 public:
  /// The settings make short runs spill the cache, shrink the file and reuse the write-ahead log.
  SqliteLedger(const char* journal_mode, const char* synchronous, bool creates) {
    check(sqlite3_open("ledger.db", &db_) == SQLITE_OK);
    execute(sqlite3_mprintf("PRAGMA synchronous = %s; %s PRAGMA journal_mode = %s", synchronous,
                            creates ? "PRAGMA auto_vacuum = full;" : "", journal_mode));
    execute("PRAGMA cache_size = 14; PRAGMA wal_autocheckpoint = 20");
    if (!creates) return;
    execute("CREATE TABLE rows(n INTEGER PRIMARY KEY, value)");
    execute("CREATE TABLE counter(n); INSERT INTO counter VALUES(0)");
  }

  void commit(long n) {
    execute("BEGIN; UPDATE counter SET n = n + 1");
    sqlite3_stmt* const insert = prepare("INSERT INTO rows SELECT n, ? FROM counter");
    const std::string_view value = ledger::row(n);
    sqlite3_bind_blob64(insert, 1, value.data(), value.size(), nullptr);
    check(sqlite3_step(insert) == SQLITE_DONE);
    sqlite3_finalize(insert);
    char text[64];
    std::snprintf(text, sizeof text, "DELETE FROM rows WHERE n = %ld; COMMIT", n - ledger::kRows);
    execute(text);
  }

  long counter() {
    sqlite3_stmt* const query = prepare(
        "SELECT n, (SELECT integrity_check FROM pragma_integrity_check) = 'ok' FROM counter");
    check(sqlite3_step(query) == SQLITE_ROW);
    ledger::require(sqlite3_column_int(query, 1) == 1, "the integrity check fails");
    const long n = sqlite3_column_int(query, 0);
    sqlite3_finalize(query);
    return n;
  }

  template <class Visit>
  void scan(Visit visit) {
    sqlite3_stmt* const query = prepare("SELECT n, value FROM rows ORDER BY n");
    while (sqlite3_step(query) == SQLITE_ROW) {
      const auto* const bytes = static_cast<const char*>(sqlite3_column_blob(query, 1));
      visit(sqlite3_column_int(query, 0),
            {bytes, static_cast<std::size_t>(sqlite3_column_bytes(query, 1))});
    }
    check(sqlite3_finalize(query) == SQLITE_OK);
  }

 private:
  void check(bool succeeded) { ledger::require(succeeded, sqlite3_errmsg(db_)); }
  void execute(const char* sql) {
    check(sqlite3_exec(db_, sql, nullptr, nullptr, nullptr) == SQLITE_OK);
  }
  sqlite3_stmt* prepare(const char* sql) {
    sqlite3_stmt* statement = nullptr;
    check(sqlite3_prepare_v2(db_, sql, -1, &statement, nullptr) == SQLITE_OK);
    return statement;
  }

  sqlite3* db_ = nullptr;
};

}  // namespace

int main(int count, char** arguments) {
  if (count < 3) return 2;
  SqliteLedger database(arguments[1], arguments[2], count > 3);
  return ledger::run(database, arguments[count - 1]);
}
