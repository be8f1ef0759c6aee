#include "protocols/maelstrom/services.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

namespace seedbed::maelstrom {

namespace {

constexpr std::string_view kOffered[] = {"lin-kv", "seq-kv", "lww-kv", "lin-tso"};
constexpr std::uint64_t kStates = 32;

std::string error(int code, std::string_view text) {
  return fmt::format(R"("type":"error","code":{},"text":{})", code, json_text(text));
}

std::string field(const Value& body, std::string_view key) {
  const Value* const value = body.get(key);
  return value == nullptr ? "null" : json_of(*value);
}

struct Effect {
  std::string reply;
  std::optional<std::string> written;
};

/// Evaluates a read, write or cas on a key that holds `held`, or nothing if that is null.
Effect effect_of(const Value& body, const std::string* held, bool may_create) {
  const Value& type = *body.get("type");
  if (type.is("write")) return {R"("type":"write_ok")", field(body, "value")};
  const std::string create = field(body, "create_if_not_exists");
  const bool creates = may_create && type.is("cas") && create != "null" && create != "false";
  if (held == nullptr && !creates) return {error(20, "key does not exist"), {}};
  if (type.is("read")) return {fmt::format(R"("type":"read_ok","value":{})", *held), {}};
  if (const std::string from = field(body, "from"); held != nullptr && *held != from) {
    return {error(22, fmt::format("current value {} is not {}", *held, from)), {}};
  }
  return {R"("type":"cas_ok")", field(body, "to")};
}

std::string apply_to(std::map<std::string, std::string>& map, const Value& body, bool may_create) {
  const std::string key = field(body, "key");
  const auto at = map.find(key);
  Effect effect = effect_of(body, at == map.end() ? nullptr : &at->second, may_create);
  if (effect.written) map[key] = std::move(*effect.written);
  return std::move(effect.reply);
}

bool is_supported(std::string_view service, const Value& body) {
  const Value* const type = body.get("type");
  if (type == nullptr) return false;
  if (service == "lin-tso") return type->is("ts");
  return type->is("read") || type->is("write") || type->is("cas");
}

}  // namespace

bool Services::offers(std::string_view name) {
  return std::find(std::begin(kOffered), std::end(kOffered), name) != std::end(kOffered);
}

void Services::on(Context& ctx, const Envelope& from, const Line& line) {
  read_object(line.text, [&](const Value& message) {
    const Value& body = *message.get("body");
    const std::string who(message.get("src")->text());
    const std::string service(message.get("dest")->text());
    if (!is_supported(service, body)) return;  // Maelstrom's services do not respond either.
    ctx.reply(from, Line{fmt::format(R"({{"src":{},"dest":{},"body":{{{},"in_reply_to":{}}}}})",
                                     json_text(service), json_text(who),
                                     answer(ctx, service, who, body), field(body, "msg_id"))});
  });
}

std::string Services::answer(Context& ctx, std::string_view service, const std::string& who,
                             const Value& body) {
  if (service == "lin-kv") return apply_to(linearizable_, body, true);
  if (service == "seq-kv") return sequential(ctx, who, body);
  if (service == "lww-kv") return apply_to(replicas_[ctx.rng().below(2)], body, false);
  return fmt::format(R"("type":"ts_ok","ts":{})", next_timestamp_++);
}

/// A request is tried on a random recent state that is not older than the last one its sender saw.
/// Only if it would change that state is it applied to the latest state instead. A write of the
/// value that the key already has is therefore no barrier.
std::string Services::sequential(Context& ctx, const std::string& who, const Value& body) {
  const std::uint64_t oldest = last_state_ - std::min(last_state_, kStates - 1);
  std::deque<Change>& changes = changes_[field(body, "key")];
  while (changes.size() > 1 && changes[1].state <= oldest) changes.pop_front();
  const auto held_in = [&](std::uint64_t state) -> const std::string* {
    const auto later = std::ranges::upper_bound(changes, state, {}, &Change::state);
    return later == changes.begin() ? nullptr : &std::prev(later)->value;
  };
  std::uint64_t& seen = seen_[who];
  seen = std::max(seen, oldest);
  seen += ctx.rng().below(last_state_ - seen + 1);
  const std::string* const held = held_in(seen);
  Effect effect = effect_of(body, held, true);
  if (!effect.written || (held != nullptr && *held == *effect.written)) return effect.reply;
  effect = effect_of(body, held_in(last_state_), true);
  seen = ++last_state_;
  if (effect.written) changes.push_back({last_state_, std::move(*effect.written)});
  return effect.reply;
}

}  // namespace seedbed::maelstrom
