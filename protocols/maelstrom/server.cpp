#include "protocols/maelstrom/server.h"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <optional>

#include "protocols/maelstrom/services.h"
#include "sim/base/text_encoding.h"

namespace seedbed::maelstrom {

namespace {

constexpr Duration kInitWithin = 10_s;
constexpr std::int64_t kInit = 1;
constexpr std::int64_t kTopology = 2;
constexpr std::size_t kShown = 300;

/// Returns the number after the prefix `kind`, such as 3 for "n3".
std::optional<std::uint32_t> number_of(std::string_view name, char kind) {
  if (name.size() < 2 || name[0] != kind || name.size() > 8) return std::nullopt;
  std::uint32_t number = 0;
  for (const char c : name.substr(1)) {
    if (c < '0' || c > '9') return std::nullopt;
    number = number * 10 + static_cast<std::uint32_t>(c - '0');
  }
  return number;
}

Clocks clocks_of(const Context& ctx) { return {ctx.now().count(), ctx.wall().count()}; }

/// Returns the start of the text as valid UTF-8, whatever the program wrote.
std::string shown(std::string_view text) {
  std::string out;
  while (!text.empty() && out.size() < kShown) {
    const std::size_t size = utf8_size(text);
    out += size == 0 ? fmt::format("\\x{:02x}", static_cast<unsigned char>(text[0]))
                     : std::string(text.substr(0, size));
    text.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return out;
}

/// `shape` is the message without names and numbers.
[[noreturn]] void misbehaves(const std::string& shape, const std::string& message) {
  throw AssertionFailed("program: " + shape, message);
}

/// A message that a program forwards unchanged already has an id.
std::string without_number(const Value& message) {
  std::string text;
  const auto items = message.items();
  for (std::size_t i = 0; i + 1 < items.size(); i += 2) {
    if (items[i].is("id")) continue;
    text += fmt::format("{}{}:{}", text.empty() ? "" : ",", json_text(items[i].text()),
                        json_of(items[i + 1]));
  }
  return "{" + text + "}";
}

}  // namespace

std::string brief_text(const Line& line) {
  std::string text;
  read_object(line.text, [&](const Value& message) {
    const Value* const body = message.get("body");
    text = body == nullptr ? line.text : json_of(*body);
  });
  return text;
}

void Server::deploy(const Deployment& deployment) { deployment_ = deployment; }

// --- lifecycle

void Server::start(Context& ctx, const Recovered&) {
  Folder::Files files;
  if (!read_all(ctx.disk(), files)) return ctx.halt();
  if (!parameters_.command) {
    throw CannotRun("missing program to run on each node: set `with: { command: ... }`");
  }
  session_ = static_cast<tx::SessionId>(ctx.now().count()) + 1;
  const LivingProgram::Options options = {.command = parameters_.command.words(),
                                          .seed = ctx.rng().next(),
                                          .node = ctx.self().value,
                                          .processors = static_cast<int>(parameters_.processors),
                                          .shuffle = parameters_.shuffle,
                                          .memory = std::uint64_t{parameters_.memory} << 20};
  try {
    program_.start(options, std::move(files), clocks_of(ctx), syncing(ctx));
  } catch (const external::ProgramFailed& failed) {
    throw CannotRun(failed.what());
  }
  ctx.after({}, Initialise{});
  attend(ctx);
}

void Server::on(Context& ctx, const Initialise&) {
  ctx.after(kInitWithin, InitOverdue{});
  std::string names;
  for (std::uint32_t n = 1; n <= deployment_.nodes; ++n) {
    names += fmt::format(R"({}"{}")", names.empty() ? "" : ",", ctx.names()({n}));
  }
  give(ctx, fmt::format(
                R"({{"src":"c0","dest":"{0}","body":{{"type":"init","msg_id":{1},"node_id":"{0}",)"
                R"("node_ids":[{2}]}}}})",
                ctx.names()(ctx.self()), kInit, names));
}

void Server::on(Context&, const InitOverdue&) {
  if (owes_topology_ok_) {
    misbehaves(
        "no answer to topology",
        fmt::format("the program did not respond to `topology` within {}", to_text(kInitWithin)));
  }
  if (ready_) return;
  misbehaves("no answer to init",
             fmt::format("the program did not respond to `init` within {}", to_text(kInitWithin)));
}

void Server::on_ready(Context& ctx) {
  if (std::exchange(ready_, true) || deployment_.service != "broadcast") return;
  owes_topology_ok_ = true;
  give(ctx,
       fmt::format(
           R"({{"src":"c0","dest":"{}","body":{{"type":"topology","msg_id":{},"topology":{}}}}})",
           ctx.names()(ctx.self()), kTopology,
           topology_json(parameters_.topology, deployment_.nodes, ctx.names())));
}

// --- input

void Server::ask(Context& ctx, NodeId client, const std::string& body) {
  give(ctx, fmt::format(R"({{"src":"{}","dest":"{}","body":{}}})", ctx.names()(client),
                        ctx.names()(ctx.self()), body));
}

void Server::on(Context& ctx, const Envelope& from, const broadcast::Request& m) {
  if (m.function == broadcast::Function::kRetract) {  // Maelstrom has no such request.
    return ctx.reply(from, broadcast::Reply{m.id, broadcast::Outcome::kRefused, {}});
  }
  ask(ctx, m.id.client, body_of(m));
}

void Server::on(Context& ctx, const Envelope& from, const tx::Request& m) {
  if (m.session != session_) {
    tx::Reply reply{.id = m.id, .outcome = tx::Outcome::kExpired, .session = session_};
    return ctx.reply(from, std::move(reply));
  }
  ask(ctx, m.id.client, body_of(m));
}

void Server::on(Context& ctx, const Envelope& from, const Line& line) {
  // A message from another server was counted when it was sent.
  if (from.from.node.value > deployment_.servers + deployment_.clients) ctx.count(kServerMessages);
  give(ctx, line.text);
}

void Server::give(Context& ctx, std::string_view line) {
  if (line.starts_with(R"({"src":"c)")) ctx.count(kClientMessages);
  // Delivered messages carry an id.
  arrived_.push_back(fmt::format(R"({{"id":{},{})", ++given_, line.substr(line.find('{') + 1)));
  if (parameters_.processing == Duration{}) return on(ctx, Processed{});
  if (arrived_.size() == 1) ctx.after(parameters_.processing, Processed{});
}

void Server::on(Context& ctx, const Processed&) {
  for (const std::string& line : std::exchange(arrived_, {})) program_.give(line);
  let_run(ctx);
}

// --- output

void Server::let_run(Context& ctx) {
  try {
    program_.run(clocks_of(ctx), syncing(ctx));
  } catch (const external::ProgramFailed& failed) {
    misbehaves("does not come to rest", fmt::format("the program {}", failed.what()));
  }
  attend(ctx);
}

/// The program blocks until the simulated disk completes the sync.
LivingProgram::OnSync Server::syncing(Context& ctx) {
  return [this, &ctx](Folder& folder, const std::string& path, int sync) {
    syncs_.insert(sync);
    Disk disk = ctx.disk();
    if (const int error = folder.synced(disk, path)) {
      ctx.after({}, FilesSynced{sync, error});
    } else {
      ctx.when_synced(FilesSynced{sync, 0});
    }
  };
}

void Server::on(Context& ctx, const FilesSynced& m) {
  if (syncs_.erase(m.sync) == 0) return;  // It has already failed.
  program_.synced(m.sync, m.error);
  let_run(ctx);
}

void Server::on(Context& ctx, const SyncFailed&) {
  for (const int sync : std::exchange(syncs_, {})) program_.synced(sync, EIO);
  let_run(ctx);
}

/// Handles the program's output and state after a turn.
void Server::attend(Context& ctx) {
  send_output(ctx);
  for (const std::string& line : program_.take_errors()) {
    stderr_tail_ = shown(line);
    ctx.after({}, Said{stderr_tail_});
  }
  if (!program_.untraced().empty()) {
    diary_->untraced = program_.untraced();
    Disk disk = ctx.disk();
    program_.keep_files(disk);
  }
  if (!program_.doubts().empty()) diary_->doubts.insert(program_.doubts());
  if (!program_.refused().empty()) diary_->refused.insert(program_.refused());
  if (!program_.alive()) {
    misbehaves(program_.end(), fmt::format("the program {}{}", program_.end(),
                                           stderr_tail_.empty() ? "" : ": " + stderr_tail_));
  }
  const std::int64_t wakes = program_.wakes();
  if (wakes == std::exchange(wakes_, wakes) && wakes > ctx.now().count()) return;
  if (wakes == external::kNever) {
    ctx.cancel(wake_);
  } else {
    ctx.restart(wake_, std::max(Duration(wakes - ctx.now().count()), 1_ns), Wake{});
  }
}

void Server::send_output(Context& ctx) {
  for (const std::string& line : program_.take_lines()) {
    ++written_;
    send_line(ctx, line);
  }
}

void Server::send_line(Context& ctx, const std::string& line) {
  try {
    read_object(line, [&](const Value& message) {
      const Value* const to = message.get("dest");
      const Value* const body = message.get("body");
      if (to == nullptr || !to->is_text()) throw history::BadHistory(0, "missing `dest`");
      if (body == nullptr || !body->is_map()) throw history::BadHistory(0, "missing `body`");
      const Value* const from = message.get("src");
      const Value* const type = body->get("type");
      if (from == nullptr || !from->is_text()) throw history::BadHistory(0, "missing `src`");
      if (type == nullptr || !type->is_text()) throw history::BadHistory(0, "missing `type`");
      const std::string_view name = to->text();
      const auto client = number_of(name, 'c');
      ctx.count(client ? kClientMessages : kServerMessages);
      if (client && *client <= deployment_.clients) {
        return send_answer(ctx, {*client == 0 ? 0 : *client + deployment_.servers}, *body);
      }
      std::uint32_t node = 0;
      if (const auto server = number_of(name, 'n')) node = ctx.names().server(*server).value;
      if (Services::offers(name)) node = deployment_.servers + deployment_.clients + 1;
      const bool there = node != 0 && (node <= deployment_.servers || Services::offers(name));
      if (!there) throw history::BadHistory(0, fmt::format("unknown node {}", name));
      ctx.send_unsynced(NodeId{node},
                        Line{message.get("id") == nullptr ? line : without_number(message)});
    });
  } catch (const history::BadHistory& wrong) {
    misbehaves(
        "a line that is no message",
        fmt::format("the program wrote an invalid message ({}): {}", wrong.what(), shown(line)));
  }
}

void Server::send_answer(Context& ctx, NodeId client, const Value& body) {
  const Value* const to = body.get("in_reply_to");
  if (to == nullptr || !to->is_integer()) return;  // Not a response.
  if (to->integer() == kInit) return on_ready(ctx);
  if (to->integer() == kTopology && !client && std::exchange(owes_topology_ok_, false)) {
    check_response(body, "topology", deployment_.service);
  }
  if (to->integer() < kFirstRequest || !client) return;
  Answer answer = answer_to(client, deployment_.service, session_, body);
  std::visit(
      [&]<class Reply>(Reply& reply) {
        if constexpr (!std::same_as<Reply, std::monostate>)
          ctx.send_unsynced(client, std::move(reply));
      },
      answer);
}

}  // namespace seedbed::maelstrom
