// A key-value table on an object store. A writer uploads a batch of requests as a data object, and
// commits it by creating the next object of the log. A checkpoint replaces a prefix of the log.
//
// The mutants are published bugs:
// - reuses-slot: SlateDB issue 352. A writer that has fallen behind creates a log object that the
//   garbage collector has removed, and takes that for a commit.
// - deletes-unknown: Apache Iceberg pull request 3717. After a timeout, a writer does not find its
//   commit and removes the file, although the commit is still on its way.
#include "sim/public/design.h"

namespace table_log {

using namespace seedbed;

struct File {
  std::vector<kv::Request> requests = {};  // In a data object.
  std::string data = {};                   // In a commit: the name of its data object.
  std::uint64_t version = 0;               // In the checkpoint, as is the image.
  std::vector<kv::Record> image = {};
};
using Bucket = stock::ObjectStore<File>;

constexpr CallOptions kRetried{.timeout = 100_ms, .attempts = 3};
constexpr auto kCheckpoint = "checkpoint";

struct Parameters {
  std::uint64_t checkpoint_every = 10;
  constexpr void parameters(auto& p) {
    p("checkpoint_every", checkpoint_every, "commits between two checkpoints", 1, 1000);
  }
};

std::string slot(std::uint64_t version) { return fmt::format("log/{:08}", version); }

struct Writer {
  using Message = std::variant<kv::Request>;

  kv::Store table;
  std::uint64_t version = 0;
  std::uint64_t uploads = 0;
  std::vector<kv::Request> queue;
  bool is_busy = false;

  void describe(auto& d) const { d("version", version)("queue", queue)("is_busy", is_busy); }

  // Reads are committed too. Clients retry a batch that fails, and the table ignores duplicates.
  Task<> on(Async& ctx, const Envelope&, const kv::Request& request) {
    queue.push_back(request);
    if (is_busy) co_return;
    is_busy = true;
    while (!queue.empty()) co_await commit(ctx, std::exchange(queue, {}));
    is_busy = false;
  }

  Task<> commit(Async& ctx, std::vector<kv::Request> batch) {
    const std::string name = fmt::format("data/{}-{}-{}", ctx.self(), ctx.incarnation(), ++uploads);
    const Bucket::PutObject upload{name, {.requests = batch}};
    if (!co_await ctx.call<Bucket>(upload, kRetried)) co_return;
    for (;;) {
      const std::string next = slot(version + 1);
      const Bucket::PutObject put{next, {.data = name}, true};
      const auto stored = co_await ctx.call<Bucket>(put, kRetried);
      std::string winner = name;
      if (!stored || stored->status != stock::ObjectStatus::kOk) {
        // The object may be this writer's own, from an attempt whose response was lost.
        const auto found = co_await get(ctx, next);
        if (!found) co_return;
        if (!found->body && !stored && ctx.is_mutant("deletes-unknown")) {
          co_await ctx.call<Bucket>(Bucket::DeleteObject{name}, kRetried);
          co_return;
        }
        winner = found->body ? found->body->data : "";
      }
      // A slot at or below the checkpoint may have been removed and created again.
      if (winner != name || !ctx.is_mutant("reuses-slot")) {
        const auto checkpoint = co_await get(ctx, kCheckpoint);
        if (!checkpoint) co_return;
        if (checkpoint->body && checkpoint->body->version > version) {
          table = kv::Store(checkpoint->body->image);
          version = checkpoint->body->version;
          continue;
        }
      }
      if (winner == name) break;
      if (winner.empty()) continue;
      const auto data = co_await get(ctx, winner);
      if (!data || !data->body) co_return;
      for (const kv::Request& request : data->body->requests) table.apply(request);
      ++version;
    }
    for (const kv::Request& request : batch) {
      if (const auto reply = table.apply(request)) ctx.send(Address{request.id.client}, *reply);
    }
    if (++version % ctx.parameters<Parameters>().checkpoint_every == 0)
      ctx.spawn(collect(ctx, {.version = version, .image = table.image()}));
  }

  // Advances the checkpoint, and then removes the commits that it covers.
  Task<> collect(Async& ctx, File checkpoint) {
    const auto old = co_await get(ctx, kCheckpoint);
    if (!old || (old->body && old->body->version >= checkpoint.version)) co_return;
    Bucket::PutObject put{kCheckpoint, checkpoint, !old->body};
    if (old->body) put.if_match = old->etag;
    const auto stored = co_await ctx.call<Bucket>(put, kRetried);
    if (!stored || stored->status != stock::ObjectStatus::kOk) co_return;
    const auto listing = co_await ctx.call<Bucket>(Bucket::ListObjects{"log/"}, kRetried);
    if (!listing) co_return;
    for (const std::string& key : listing->keys) {
      if (key <= slot(checkpoint.version)) ctx.post(ctx.call<Bucket>(Bucket::DeleteObject{key}));
    }
  }

  static Task<std::optional<Bucket::Object>> get(Async& ctx, std::string key) {
    co_return co_await ctx.call<Bucket>(Bucket::GetObject{key}, kRetried);
  }
};

struct CommitsHaveData {
  static constexpr auto kName = "commits_have_data";

  void after(const Bucket& bucket, const Bucket::PutObject&, const Bucket::Stored&,
             Report& report) {
    check(bucket, report);
  }
  void after(const Bucket& bucket, const Bucket::DeleteObject&, const Done&, Report& report) {
    check(bucket, report);
  }
  static void check(const Bucket& bucket, Report& report) {
    for (auto at = bucket.objects.lower_bound("log/"); at != bucket.objects.end(); ++at) {
      report.examined();
      const std::string& data = at->second.body->data;
      if (!bucket.objects.contains(data))
        report.fail("missing data", {}, fmt::format("{} names {}, which is gone", at->first, data));
    }
  }
};

SEEDBED_PLUGIN(
    define_design<Parameters>(
        {.name = "table_log", .about = "A table whose commits are objects.", .workload = "kv"})
        .component<Writer>("writer", "commits batches of requests", {.needs = Needs::kOne})
        .service<Bucket>("bucket", "holds the data, the log and the checkpoint")
        .invariant<Bucket, CommitsHaveData>("the data object of each commit exists")
        .mutant("reuses-slot", "does not compare its commit with the checkpoint", "linearizable")
        .mutant("deletes-unknown", "removes the data of a pending commit", "commits_have_data"));

}  // namespace table_log
