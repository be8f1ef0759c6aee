#include "protocols/maelstrom/server.h"

#include <fmt/format.h>

#include <optional>

#include "protocols/maelstrom/generator.h"
#include "protocols/maelstrom/services.h"
#include "sim/programs/nodes/translate.h"
#include "sim/programs/tracer/environment.h"
#include "sim/programs/tracer/machine/host_paths.h"

namespace seedbed::maelstrom {

namespace {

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

/// Quotes the end of a program's standard error, where the reason for its exit usually is.
std::string last_words(const std::vector<std::string>& lines) {
  if (lines.size() <= 1) return lines.empty() ? "" : ": " + lines.front();
  std::string text = " after it wrote";
  for (const std::string& line : lines) text += "\n  | " + line;
  return text + "\nto its standard error";
}

/// `shape` is the message without names and numbers.
[[noreturn]] void misbehaves(const std::string& shape, const std::string& message) {
  throw AssertionFailed("program: " + shape, message);
}

/// Throws unless Maelstrom's network would accept the message. The body may be any object.
void check_envelope(const Value& message) {
  for (const std::string_view field : {"dest", "body", "src"}) {
    const Value* const value = message.get(field);
    if (value != nullptr && (field == "body" ? value->is_map() : value->is_text())) continue;
    throw history::BadHistory(0, fmt::format("missing `{}`", field));
  }
  if (message.items().size() > (message.get("id") == nullptr ? 6U : 8U)) {
    throw history::BadHistory(0, "a field other than `src`, `dest`, `body` and `id`");
  }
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

void Server::deploy(const Deployment& deployment) { deployment_ = deployment; }

// --- lifecycle

void Server::start(Context& ctx, const Recovered&) {
  if (!parameters_.command) {
    throw CannotRun("missing program to run on each node: set `with: { command: ... }`");
  }
  const auto processors = static_cast<int>(parameters_.processors);
  tracer::ProgramOptions options = {
      .command = parameters_.command.words(),
      .environment = tracer::node_environment(),
      .directory = nodes::only_word(parameters_.workdir),
      .seed = ctx.rng().next(),
      .first_id = 5'000'000 + 10'000 * static_cast<int>(ctx.self().value % 100'000),
      .processors = processors,
      .shuffle = parameters_.shuffle,
      .memory = std::uint64_t{parameters_.memory} << 20,
      .cpu_limit = nodes::whole_seconds(parameters_.cpu_limit)};
  const std::string project = nodes::only_word(parameters_.project);
  const tracer::MachineOptions machine = {.name = ctx.names()(ctx.self()),
                                          .processors = processors,
                                          .seed = options.seed,
                                          .project = project == "/" ? "" : project,
                                          .nests_project = true,
                                          .writable = parameters_.writable.words()};
  nodes::rename_files(options.command, machine.project, tracer::kNestedProject);
  launch(ctx, machine, options);
}

Observations Server::observations_in(const World& world) const {
  History history = world.history();
  return std::move(history.shared<Shared>().observations);
}

Observations& Server::observations(Context& ctx) const {
  return ctx.history().shared<Shared>().observations;
}

void Server::check_setup(Context& ctx, const os::ProgramFailed& failed, bool is_launch) const {
  if (is_launch) throw CannotRun(failed.what() + own_gaps(ctx));
}

void Server::on_launch(Context& ctx) {
  ctx.history().shared<Shared>().starting.insert(ctx.self());
  ctx.after({}, Initialise{});
}

void Server::on_incidents(Context& ctx, const tracer::Incidents& incidents) {
  if (incidents.has_met_disk_fault) disk_error_at_ = ctx.true_now();
}

/// To exit is the safe response to a failed sync, so a supervisor then restarts the program.
void Server::on_exit(Context& ctx, int) {
  constexpr Duration kTimeToExit = 1_s, kTimeToRestart = 1_s;
  if (const auto error = std::exchange(disk_error_at_, std::nullopt);
      error && ctx.true_now() - *error <= kTimeToExit) {
    kill(ctx);
    ctx.cancel(init_overdue_);
    awaits_ = Awaits::kInitOk;
    held_.clear(), arrived_.clear();
    return void(ctx.after(kTimeToRestart, Supervise{}));
  }
  const std::string end = ProgramNode(ctx)->end();
  misbehaves(end, "the program " + end + own_gaps(ctx) + last_words(log_excerpt()));
}

bool Server::is_test_over(Context& ctx) const {
  if (!parameters_.stop_after_reads || deployment_.clients == 0) return false;
  return ctx.history().shared<Shared>().finished.size() == deployment_.clients;
}

void Server::on(Context& ctx, const Initialise&) {
  if (!is_running()) return;
  init_overdue_ = ctx.after(kInitWithin, InitOverdue{});
  std::string names;
  for (std::uint32_t n = 1; n <= deployment_.nodes; ++n) {
    names += fmt::format(R"({}"{}")", names.empty() ? "" : ",", ctx.names()({n}));
  }
  send_setup(ctx, fmt::format(R"("type":"init","node_id":"{}","node_ids":[{}])",
                              ctx.names()(ctx.self()), names));
}

/// The request is a timer, so that no fault can lose it and traces show it.
void Server::send_setup(Context& ctx, std::string_view fields) {
  ctx.after({}, Line{fmt::format(R"({{"src":"c0","dest":"{}","body":{{{},"msg_id":{}}}}})",
                                 ctx.names()(ctx.self()), fields, static_cast<int>(awaits_))});
}

void Server::on(Context& ctx, const InitOverdue&) {
  if (awaits_ == Awaits::kNothing) return;
  const std::string_view request = awaits_ == Awaits::kInitOk ? "init" : "topology";
  misbehaves(fmt::format("no answer to {}", request),
             fmt::format("the program did not respond to `{}` within {}{}", request,
                         to_text(kInitWithin), own_gaps(ctx)));
}

void Server::on_setup_response(Context& ctx, const Value& body) {
  const Value* const to = body.get("in_reply_to");
  if (awaits_ == Awaits::kNothing || to == nullptr) return;
  if (*to != Value::of(static_cast<std::int64_t>(awaits_))) return;
  if (awaits_ == Awaits::kTopologyOk) {
    nodes::check_response(body, "topology", deployment_.service);
  } else if (const Value* const type = body.get("type"); type == nullptr || !type->is("init_ok")) {
    misbehaves("no init_ok", fmt::format("expected `init_ok`, got {}", printable(json_of(body))));
  } else if (deployment_.service == "broadcast") {
    awaits_ = Awaits::kTopologyOk;
    return send_setup(ctx, R"("type":"topology","topology":)" +
                               topology_json(parameters_.topology, deployment_.nodes, ctx.names()));
  }
  awaits_ = Awaits::kNothing;
  ctx.history().shared<Shared>().starting.erase(ctx.self());
  for (std::string& request : std::exchange(held_, {})) ctx.after({}, Line{std::move(request)});
}

// --- input

void Server::on(Context& ctx, const Envelope& from, const Line& line) {
  if (is_test_over(ctx) || !is_running()) return;
  // A message from another server was counted when it was sent.
  if (from.from.node.value > deployment_.servers + deployment_.clients) ctx.count(kServerMessages);
  const std::uint32_t sender = from.from.node.value;
  const bool is_request =
      sender > deployment_.servers && sender <= deployment_.servers + deployment_.clients;
  if (is_request && awaits_ != Awaits::kNothing) return held_.push_back(line.text);
  deliver(ctx, line.text);
}

void Server::deliver(Context& ctx, std::string_view line) {
  if (line.starts_with(R"({"src":"c)")) ctx.count(kClientMessages);
  ++given_;
  // Delivered messages carry an id, which is unique among all nodes.
  const std::uint64_t id = ++ctx.history().shared<Shared>().envelopes;
  arrived_.push_back(fmt::format(R"({{"id":{},{})", id, line.substr(line.find('{') + 1)));
  if (parameters_.processing == Duration{}) return on(ctx, Processed{});
  if (arrived_.size() == 1) ctx.after(parameters_.processing, Processed{});
}

void Server::on(Context& ctx, const Processed&) {
  if (!is_running()) return;
  for (const std::string& line : std::exchange(arrived_, {}))
    ProgramNode(ctx)->write_stdin(line + '\n');
  run(ctx);
}

// --- output

void Server::on(Context& ctx, const nodes::Wake&) {
  if (!is_test_over(ctx)) run(ctx);
}

void Server::send_traffic(Context& ctx) {
  for (const std::string& line : ProgramNode(ctx)->take_lines()) {
    ++written_;
    send_line(ctx, line);
  }
}

void Server::send_line(Context& ctx, const std::string& line) {
  try {
    read_object(line, [&](const Value& message) {
      check_envelope(message);
      const Value& body = *message.get("body");
      const std::string_view name = message.get("dest")->text();
      ctx.count(name.starts_with('c') ? kClientMessages : kServerMessages);
      if (name == "c0") return on_setup_response(ctx, body);
      const NodeId node = receiver(ctx, name);
      if (!node) throw history::BadHistory(0, fmt::format("unknown node {}", printable(name)));
      if (node.value <= deployment_.servers) {
        storm_limit_.count(ctx.true_now(), body, parameters_.message_limit);
      }
      ctx.send_unsynced(node, Line{message.get("id") == nullptr ? line : without_number(message)});
    });
  } catch (const history::BadHistory& wrong) {
    misbehaves("a line that is no message",
               fmt::format("the program wrote an invalid message ({}): {}", wrong.what(),
                           printable(line)));
  }
}

NodeId Server::receiver(const Context& ctx, std::string_view name) const {
  if (const auto server = number_of(name, 'n')) return ctx.names().server(*server);
  if (const auto client = number_of(name, 'c')) {
    return *client - 1 < deployment_.clients ? NodeId{deployment_.servers + *client} : kNobody;
  }
  return Services::offers(name) ? NodeId{deployment_.servers + deployment_.clients + 1} : kNobody;
}

}  // namespace seedbed::maelstrom
