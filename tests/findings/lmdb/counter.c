// Keeps a counter in LMDB. `counter add` increments and prints it, and `counter check` fails if it
// is below a number in the input. With WRITEMAP in the environment, LMDB writes through a mapping.
#include <lmdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void require(int error) {
  if (error == 0) return;
  fprintf(stderr, "%s\n", mdb_strerror(error));
  exit(2);
}

int main(int argc, char** argv) {
  MDB_env* env = NULL;
  MDB_txn* txn = NULL;
  MDB_dbi dbi = 0;
  require(mdb_env_create(&env));
  require(mdb_env_open(env, ".", getenv("WRITEMAP") ? MDB_WRITEMAP : 0, 0644));
  require(mdb_txn_begin(env, NULL, 0, &txn));
  require(mdb_dbi_open(txn, NULL, 0, &dbi));

  int counter = 0;
  MDB_val key = {1, "n"}, value;
  if (mdb_get(txn, dbi, &key, &value) == 0) memcpy(&counter, value.mv_data, sizeof counter);
  if (argc > 1 && strcmp(argv[1], "check") == 0) {
    int committed = 0;
    for (char line[32]; fgets(line, sizeof line, stdin);) committed = atoi(line);
    printf("found %d, committed %d\n", counter, committed);
    mdb_txn_abort(txn);
    return counter < committed;
  }
  ++counter;
  value = (MDB_val){sizeof counter, &counter};
  require(mdb_put(txn, dbi, &key, &value, 0));
  require(mdb_txn_commit(txn));
  printf("%d\n", counter);
  return 0;
}
