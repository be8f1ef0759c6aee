// Reads the data of one server for the audit of the replicas.
#include <fmt/format.h>

#include "sim/programs/servers/node/adapter.h"
#include "sim/workload/workload.h"

namespace seedbed::servers {

namespace {

/// The requests of a client have far lower numbers.
constexpr std::int64_t kFirstReplicaRead = 2'000'000'000;

/// The order of a set's elements has no meaning.
void add_facts(const history::Value& result, std::string_view service,
               verdict::MemberReading::Facts& facts) {
  if (!result.is_list()) return void(facts["the value"] = nodes::json_of(result));
  std::size_t account = 0;
  for (const history::Value& item : result.items()) {
    const std::string text = nodes::json_of(item);
    if (service == kBankWorkload.name) facts[fmt::format("account {}", account++)] = text;
    else facts["element " + text] = "present";
  }
}

}  // namespace

void Adapter::on(Context& ctx, const ReadReplica& m) {
  read_replica(ctx, m, {});
  on(ctx, NextRequest{});
}

void Adapter::read_replica(Context& ctx, ReadReplica read, verdict::MemberReading::Facts facts) {
  const std::int64_t id = kFirstReplicaRead + replica_reads_++;
  const std::string key = read.keys.empty() ? "" : fmt::format(R"("key":{},)", read.keys.back());
  const std::string body = fmt::format(R"({{"type":"read",{}"msg_id":{}}})", key, id);
  waiting_.push_back({.msg_id = id,
                      .line = line_of(ctx, read.server, body),
                      .timeout = read.timeout,
                      .expires = Time::never(),
                      .server = read.server,
                      .was_sent = true,  // It does not count among the server's requests.
                      .facts = std::move(facts)});
  waiting_.back().replica = std::move(read);
}

void Adapter::on_replica_response(Context& ctx, Request request, const history::Value& body) {
  ReadReplica read = std::move(request.replica).value();
  const std::optional<std::int64_t> error = nodes::error_in(body);
  const history::Value* const result = body.get(service_ == "broadcast" ? "messages" : "value");
  auto& answers = server_journal(ctx).cluster.answers;
  if (error ? error != nodes::kNoSuchKey : result == nullptr) {
    const history::Value* const text = body.get("text");
    answers[read.ticket].error = nodes::printable(
        text != nullptr && text->is_text() ? std::string(text->text()) : nodes::json_of(body));
    return;
  }
  const bool has_result = !error && !result->is_nil();
  if (has_result && read.keys.empty()) add_facts(*result, service_, request.facts);
  if (!read.keys.empty()) {
    if (has_result)
      request.facts[fmt::format("key {}", read.keys.back())] = nodes::json_of(*result);
    read.keys.pop_back();
  }
  if (read.keys.empty()) answers[read.ticket].facts = std::move(request.facts);
  else read_replica(ctx, std::move(read), std::move(request.facts));
}

}  // namespace seedbed::servers
