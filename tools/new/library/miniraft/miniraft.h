// miniraft: the elections and the log replication of Raft, without any I/O. It stands in for your
// library.
#pragma once

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

enum { MINIRAFT_MAX_SERVERS = 15, MINIRAFT_MAX_VALUE = 112 };

struct miniraft;

/* A leader's first entry has the size 0. */
struct miniraft_entry {
  uint64_t term, size;
  char value[MINIRAFT_MAX_VALUE];
};

enum miniraft_type { MINIRAFT_VOTE, MINIRAFT_VOTED, MINIRAFT_APPEND, MINIRAFT_APPENDED };

/* A message is this header, followed by `count` entries. */
struct miniraft_header {
  uint64_t type, term, index, log_term, commit, ok, count;
};

/* What was saved must be durable before any later message is sent. */
struct miniraft_callbacks {
  void (*send)(void* user, uint32_t to, const char* bytes, size_t size);
  void (*save_vote)(void* user, uint64_t term, uint32_t vote);
  void (*save_entry)(void* user, const struct miniraft_entry* entry);
  void (*drop_entries)(void* user, uint64_t from_index);
  void (*apply)(void* user, uint64_t index, const struct miniraft_entry* entry);
};

/* The servers have the ids 1 to `servers`. */
struct miniraft* miniraft_new(uint32_t id, uint32_t servers, struct miniraft_callbacks callbacks,
                              void* user);
void miniraft_free(struct miniraft* r);
void miniraft_restore_vote(struct miniraft* r, uint64_t term, uint32_t vote);
void miniraft_restore_entry(struct miniraft* r, const struct miniraft_entry* entry);

/* Call this every 50 ms. */
void miniraft_tick(struct miniraft* r);
void miniraft_receive(struct miniraft* r, uint32_t from, const char* bytes, size_t size);
/* Returns 0 unless this server is the leader. */
int miniraft_propose(struct miniraft* r, const char* value, size_t size);

uint64_t miniraft_term(const struct miniraft* r);
/* Returns 0 if the leader is unknown. */
uint32_t miniraft_leader(const struct miniraft* r);

#ifdef __cplusplus
}
#endif
