// A node of derived data: n1 is the source, n2 has the log, then come views, and of four nodes or
// more the last subscribes to a view. Each rule that the data rests on is a virtual of its own, so
// that a mutant is a name and one broken rule.
//
//   source.cpp      clients write: transactions of a database, or events
//   publish.cpp     how a change comes from the database into the log
//   log.cpp         the log, and who reads it
//   view.cpp        what a view makes of the changes
//   reads.cpp       who answers a read
//   subscriber.cpp  who is told what is new in a view
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "protocols/derived_data/ledger.h"
#include "protocols/derived_data/parameters.h"
#include "protocols/derived_data/wire.h"
#include "sim/base/flat_map.h"
#include "sim/base/shared_log.h"
#include "sim/world/context.h"
#include "sim/world/process.h"

namespace seedbed::derived_data {

enum class Role : std::uint8_t { kSource, kLog, kView, kSubscriber };
constexpr std::string_view name_of(Role r) {
  constexpr std::string_view kNames[] = {"source", "log", "view", "subscriber"};
  return kNames[static_cast<std::uint8_t>(r)];
}

constexpr NodeId kSourceNode{1};
constexpr NodeId kLogNode{2};
constexpr NodeId kFirstView{3};
constexpr Role role_of(NodeId n, std::uint32_t nodes) {
  if (n == kSourceNode) return Role::kSource;
  if (n == kLogNode) return Role::kLog;
  return n.value == nodes && n != kFirstView ? Role::kSubscriber : Role::kView;
}

class Node
    : public Process<Node, kv::Request, Publication, Published, Append, Fetch, Fetched, Refresh,
                     AllRows, Ask, Told, Subscribe, News, Tick, Commit, PublishNow, Rebuild> {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }
  void start(Context& ctx, const Recovered& durable);

  void on(Context& ctx, const Tick&);
  void on(Context& ctx, const Envelope& from, const kv::Request& m);
  // source.cpp
  void on(Context& ctx, const Commit& m);
  void on(Context& ctx, const Envelope& from, const Refresh&);
  // publish.cpp
  void on(Context& ctx, const PublishNow& m);
  void on(Context& ctx, const Published& m);
  // log.cpp
  void on(Context& ctx, const Envelope& from, const Publication& m);
  void on(Context& ctx, const Append& m);
  void on(Context& ctx, const Envelope& from, const Fetch& m);
  void on(Context& ctx, const Fetched& m);
  // view.cpp
  void on(Context& ctx, const AllRows& m);
  void on(Context& ctx, const Rebuild&);
  // reads.cpp
  void on(Context& ctx, const Envelope& from, const Ask& m);
  void on(Context& ctx, const Told& m);
  // subscriber.cpp
  void on(Context& ctx, const Envelope& from, const Subscribe& m);
  void on(Context& ctx, const News& m);

  std::string_view role() const override { return name_of(role_); }
  void describe(auto& d) const {
    d("role", role_)("position", position())("rows", rows().size())("total", total())(
        "changes", changes_.last_index())("unpublished", unpublished_.size());
  }

  // For invariants, measures and tests.

  const Parameters& parameters() const { return parameters_; }
  bool is(Role role) const { return role_ == role; }
  bool is_event_sourced() const { return parameters_.publish == Publish::kEventSourced; }
  /// Of the source its journal, of the log what is in it.
  const SharedLog<Change>& changes() const { return changes_; }
  /// The relay or the job will still come to the change at this index of the journal.
  bool will_publish(std::uint64_t index) const;
  std::size_t unpublished() const { return unpublished_.size(); }
  /// It has read so far.
  Position position() const { return role_ == Role::kSource ? truth_.position : view_.position; }
  const Rows& rows() const { return role_ == Role::kSource ? truth_.ledger.rows() : view_.rows; }
  /// The sum of all that was ever written.
  std::uint64_t total() const;
  /// Which keys have a value.
  const std::set<std::pair<kv::Value, kv::Key>>& by_value() const { return by_value_; }
  bool is_complete() const { return view_.position >= view_.complete_at; }
  /// A view, or its subscriber, has this row.
  bool copies(kv::Key key) const;
  /// Of the source: nobody has written anything for so long.
  Duration idle() const { return parameters_.poll * idle_ticks_; }

 protected:
  // The rules.

  /// Of the source: nothing is published that a crash can take back.
  virtual bool saves_first() const { return true; }
  /// The relay takes whatever is not published, and not what follows the last that was.
  virtual bool relays(const Change& /*change*/, std::uint64_t /*highest_published*/) const {
    return true;
  }
  /// The relay marks what the log has, and nothing before.
  virtual bool marks_after_publishing() const { return true; }
  /// The relay reads on where it was before the crash.
  virtual std::uint64_t resume_after(std::uint64_t slot) const { return slot; }
  /// What was not answered is published again.
  virtual bool tries_again() const { return true; }
  /// An event is appended to the version of its row that its writer has seen.
  virtual bool may_append(std::uint64_t version, std::uint64_t last) const {
    return version == last + 1;
  }
  /// A view applies each change once.
  virtual bool is_news(const Change& change) {
    return !parameters_.once || view_.applied.first(change.number);
  }
  /// What a change left is replaced by what a later one left, whichever comes first.
  virtual bool is_newer(const Row& row, const Change& change) const {
    return change.version > row.version;
  }
  /// A view's rows and its position are one write.
  virtual void save_view(Context& ctx) { ctx.save(view_); }
  /// A view that is being rebuilt answers no reads.
  virtual bool may_answer() const { return is_complete(); }
  /// A subscriber takes what follows on from what it knows.
  virtual bool follows_on(const News& m) const { return m.after <= view_.position; }

  ViewState view_;

 private:
  friend class CaughtUp;
  friend class ChangesFlowInOrder;
  friend class MemoryMatchesDisk;

  static constexpr Duration kRetry = 500_ms;  // without an answer
  static constexpr Duration kRenew = 1_s;     // a subscription

  /// A write that the source has begun.
  struct Open {
    kv::Request request;
    Address client;
    std::uint64_t number = 0;
    std::optional<Time> sent;  // as an event
  };
  /// A change that the log may not have, by its place in the journal.
  struct Unpublished {
    std::uint64_t index = 0;
    std::optional<Time> tried;
  };
  /// A read that waits for rows of the source.
  struct Read {
    kv::Request request;
    kv::Value value = kv::kNil;
    std::set<kv::Key> wanted;
  };

  // node.cpp
  Duration tick() const;
  NodeId view_of(NodeId client) const;

  // source.cpp
  void start_source(const Recovered& durable);
  void write(Context& ctx, const Envelope& from, const kv::Request& m);
  void append_event(Context& ctx, kv::Key key);
  void append_again(Context& ctx);
  void learn(Context& ctx, const Change& event);

  // publish.cpp
  void start_publishing(const Recovered& durable);
  void publish_later(Context& ctx);
  void publish_again(Context& ctx);
  void relay(Context& ctx);
  void mark(Context& ctx, const std::vector<std::uint64_t>& numbers);

  // log.cpp
  void start_log(const Recovered& durable);
  void put(Context& ctx, const Change& change);
  void feed(Context& ctx);
  void serve(Context& ctx, NodeId reader, const Fetch& m);
  void fetch(Context& ctx);

  // view.cpp
  void start_view(const Recovered& durable);
  void apply(Context& ctx, const Change& change, Position at);
  void replace(Context& ctx, kv::Key key, kv::Value before, kv::Value value);
  void take_in(kv::Key key, kv::Value value);

  // reads.cpp
  void read(Context& ctx, const kv::Request& m);
  void answer(Context& ctx, const Read& read);
  /// Rows that are read together lie side by side.
  kv::Key first_beside(kv::Key key) const { return key - key % (parameters_.joins + 1); }

  // subscriber.cpp
  void subscribe(Context& ctx);
  void tell_subscribers(Context& ctx);
  News news_since(Position after) const;

  Parameters parameters_;
  Role role_ = Role::kSource;
  std::uint32_t views_ = 0;
  SharedLog<Change> changes_;
  std::uint64_t life_ = 0;   // in which it asks: an answer to an earlier one may be out of date
  bool up_to_date_ = false;  // since it started, or was rebuilt
  Time asked_at_;            // the log

  // The source.
  Snapshot truth_;
  std::map<kv::RequestId, Open> open_;
  std::uint64_t last_number_ = 0;
  std::uint32_t idle_ticks_ = 0;
  std::deque<Unpublished> unpublished_;   // in the order of their commits
  std::vector<std::uint64_t> under_way_;  // the relay's
  std::uint64_t highest_published_ = 0;

  // The log.
  FlatMap<kv::Key, std::uint64_t> versions_;
  FlatMap<std::uint32_t, Fetch> readers_;  // what they wait for, by node

  // A view, or a subscriber.
  std::set<std::pair<kv::Value, kv::Key>> by_value_;
  FlatMap<kv::Key, std::vector<kv::Value>> documents_;
  std::map<kv::RequestId, Read> reads_;
  FlatMap<std::uint32_t, Position> subscribers_;  // and what they were told
  std::uint32_t asked_views_ = 0;
};

}  // namespace seedbed::derived_data
