#include "miniraft.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { BATCH = 32, TIMEOUT_MS = 300 };

struct miniraft {
  struct miniraft_callbacks callbacks;
  void* user;
  uint32_t id, servers, vote, leader;
  uint32_t votes; /* A candidate's votes, as a set of bits. */
  uint64_t term, last, commit, election_at;
  struct miniraft_entry* log; /* Entry 0 is empty. */
  uint64_t next[MINIRAFT_MAX_SERVERS + 1], match[MINIRAFT_MAX_SERVERS + 1];
};

static uint64_t now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

static void restart_timer(struct miniraft* r) {
  r->election_at = now_ms() + TIMEOUT_MS + (uint64_t)(rand() % TIMEOUT_MS);
}

/* Sends the header, and the `count` entries after `index`. */
static void send(struct miniraft* r, uint32_t to, struct miniraft_header header) {
  char bytes[sizeof header + BATCH * sizeof *r->log];
  const size_t entries = header.count * sizeof *r->log;
  header.term = r->term;
  memcpy(bytes, &header, sizeof header);
  if (entries > 0) memcpy(bytes + sizeof header, &r->log[header.index + 1], entries);
  r->callbacks.send(r->user, to, bytes, sizeof header + entries);
}

static void set_term(struct miniraft* r, uint64_t term, uint32_t vote) {
  r->term = term;
  r->vote = vote;
  r->leader = r->votes = 0;
  r->callbacks.save_vote(r->user, term, vote);
}

static void append(struct miniraft* r, const struct miniraft_entry* entry) {
  miniraft_restore_entry(r, entry);
  r->callbacks.save_entry(r->user, entry);
}

static void commit_to(struct miniraft* r, uint64_t index) {
  while (r->commit < index) {
    ++r->commit;
    r->callbacks.apply(r->user, r->commit, &r->log[r->commit]);
  }
}

static void replicate(struct miniraft* r, uint32_t to) {
  const uint64_t previous = r->next[to] - 1, missing = r->last - previous;
  const uint64_t count = missing < BATCH ? missing : BATCH;
  r->next[to] += count;
  send(r, to,
       (struct miniraft_header){.type = MINIRAFT_APPEND,
                                .index = previous,
                                .log_term = r->log[previous].term,
                                .commit = r->commit,
                                .count = count});
}

/* A leader commits the entries of its own term that a majority has. */
static void advance(struct miniraft* r) {
  r->match[r->id] = r->last;
  for (uint32_t one = 1; one <= r->servers; ++one) {
    const uint64_t index = r->match[one];
    uint32_t copies = 0;
    for (uint32_t other = 1; other <= r->servers; ++other) copies += r->match[other] >= index;
    if (2 * copies > r->servers && r->log[index].term == r->term) commit_to(r, index);
  }
}

static void count_vote(struct miniraft* r, uint32_t voter) {
  r->votes |= 1U << voter;
  if (2 * (uint32_t)__builtin_popcount(r->votes) <= r->servers) return;
  r->leader = r->id;
  r->votes = 0;
  for (uint32_t id = 1; id <= r->servers; ++id) r->next[id] = r->last + 1, r->match[id] = 0;
  miniraft_propose(r, "", 0);
}

static void on_vote(struct miniraft* r, uint32_t from, struct miniraft_header m) {
  const uint64_t last_term = r->log[r->last].term;
  const int is_current = m.log_term > last_term || (m.log_term == last_term && m.index >= r->last);
  const int grants = m.term == r->term && (r->vote == 0 || r->vote == from) && is_current;
  if (grants) {
    r->vote = from;
    r->callbacks.save_vote(r->user, r->term, from);
    restart_timer(r);
  }
  send(r, from, (struct miniraft_header){.type = MINIRAFT_VOTED, .ok = (uint64_t)grants});
}

/* A rejection names the index after which the leader should try again. */
static void on_append(struct miniraft* r, uint32_t from, struct miniraft_header m,
                      const char* rest) {
  struct miniraft_header reply = {.type = MINIRAFT_APPENDED, .index = r->last};
  if (m.term == r->term) {
    r->leader = from;
    r->votes = 0;
    restart_timer(r);
    reply.ok = m.index <= r->last && r->log[m.index].term == m.log_term;
    if (m.index <= r->last) reply.index = reply.ok ? m.index + m.count : r->commit;
  }
  for (uint64_t index = m.index + 1; reply.ok && index <= reply.index; ++index) {
    struct miniraft_entry entry;
    memcpy(&entry, rest + (index - m.index - 1) * sizeof entry, sizeof entry);
    if (index <= r->last && r->log[index].term != entry.term) {
      assert(index > r->commit);
      r->last = index - 1;
      r->callbacks.drop_entries(r->user, index);
    }
    if (index > r->last) append(r, &entry);
  }
  if (reply.ok) commit_to(r, m.commit < reply.index ? m.commit : reply.index);
  send(r, from, reply);
}

/* After a rejection, the next heartbeat sends the entries again. */
static void on_appended(struct miniraft* r, uint32_t from, struct miniraft_header m) {
  if (!m.ok) {
    if (m.index >= r->match[from] && m.index < r->next[from]) r->next[from] = m.index + 1;
  } else if (m.index > r->match[from]) {
    r->match[from] = m.index;
    if (r->next[from] <= m.index) r->next[from] = m.index + 1;
    advance(r);
    if (r->next[from] <= r->last) replicate(r, from);
  }
}

struct miniraft* miniraft_new(uint32_t id, uint32_t servers, struct miniraft_callbacks callbacks,
                              void* user) {
  assert(servers <= MINIRAFT_MAX_SERVERS);
  struct miniraft* r = calloc(1, sizeof *r);
  *r = (struct miniraft){.callbacks = callbacks, .user = user, .id = id, .servers = servers};
  r->log = calloc(2, sizeof *r->log);
  restart_timer(r);
  return r;
}

void miniraft_free(struct miniraft* r) {
  free(r->log);
  free(r);
}

void miniraft_restore_vote(struct miniraft* r, uint64_t term, uint32_t vote) {
  r->term = term;
  r->vote = vote;
}

void miniraft_restore_entry(struct miniraft* r, const struct miniraft_entry* entry) {
  const uint64_t index = ++r->last;
  if ((index & (index - 1)) == 0) r->log = realloc(r->log, 2 * index * sizeof *r->log);
  r->log[index] = *entry;
}

void miniraft_tick(struct miniraft* r) {
  const int stands = r->leader != r->id && now_ms() >= r->election_at;
  const struct miniraft_header request = {
      .type = MINIRAFT_VOTE, .index = r->last, .log_term = r->log[r->last].term};
  if (stands) set_term(r, r->term + 1, r->id);
  if (stands || r->leader == r->id) restart_timer(r);
  for (uint32_t to = 1; to <= r->servers; ++to) {
    if (to != r->id && stands) send(r, to, request);
    if (to != r->id && r->leader == r->id) replicate(r, to);
  }
  if (stands) count_vote(r, r->id);
}

void miniraft_receive(struct miniraft* r, uint32_t from, const char* bytes, size_t size) {
  struct miniraft_header m;
  assert(size >= sizeof m);
  memcpy(&m, bytes, sizeof m);
  if (m.term > r->term) set_term(r, m.term, 0);
  if (m.type == MINIRAFT_VOTE) on_vote(r, from, m);
  if (m.type == MINIRAFT_APPEND) on_append(r, from, m, bytes + sizeof m);
  if (m.term < r->term) return;
  if (m.type == MINIRAFT_VOTED && m.ok && r->votes != 0) count_vote(r, from);
  if (m.type == MINIRAFT_APPENDED && r->leader == r->id) on_appended(r, from, m);
}

int miniraft_propose(struct miniraft* r, const char* value, size_t size) {
  if (r->leader != r->id) return 0;
  struct miniraft_entry entry = {.term = r->term, .size = size};
  assert(size <= sizeof entry.value);
  memcpy(entry.value, value, size);
  append(r, &entry);
  for (uint32_t to = 1; to <= r->servers; ++to) {
    if (to != r->id && r->next[to] == r->last) replicate(r, to);
  }
  advance(r);
  return 1;
}

uint64_t miniraft_term(const struct miniraft* r) { return r->term; }

uint32_t miniraft_leader(const struct miniraft* r) { return r->leader; }
