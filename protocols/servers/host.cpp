#include "protocols/servers/host.h"

#include <fmt/format.h>
#include <sys/wait.h>

#include <algorithm>
#include <csignal>

#include "protocols/servers/launch.h"
#include "sim/base/text_encoding.h"

namespace seedbed::servers {

std::string printable(std::string_view text) {
  constexpr std::size_t kLongest = 4'000;
  std::string out;
  while (!text.empty() && out.size() < kLongest) {
    const std::size_t size = utf8_size(text);
    out += size == 0 ? fmt::format("\\x{:02x}", static_cast<unsigned char>(text[0]))
                     : std::string(text.substr(0, size));
    text.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return out;
}

std::string death_by(int signal) {
  constexpr std::pair<int, std::string_view> kNames[] = {
      {SIGSEGV, "SIGSEGV"}, {SIGABRT, "SIGABRT"}, {SIGBUS, "SIGBUS"},
      {SIGILL, "SIGILL"},   {SIGFPE, "SIGFPE"},   {SIGTRAP, "SIGTRAP"},
      {SIGKILL, "SIGKILL"}, {SIGTERM, "SIGTERM"}, {SIGPIPE, "SIGPIPE"}};
  for (const auto& [number, name] : kNames) {
    if (number == signal) return fmt::format("died of {}", name);
  }
  return fmt::format("died of signal {}", signal);
}

std::string exit_text(int status) {
  return WIFSIGNALED(status) ? death_by(WTERMSIG(status))
                             : fmt::format("exited with code {}", WEXITSTATUS(status));
}

void Host::deploy(const Deployment& deployment) {
  cluster_ = {deployment.nodes, deployment.servers, deployment.clients};
  tcp_ = Tcp(cluster_, parameters_.split);
}

// --- The program

template <class Step>
void Host::take_turn(Context& ctx, Step step) {
  try {
    step(ProgramNode(ctx));
  } catch (const external::NotTraceable& refused) {
    throw CannotRun(fmt::format("real servers cannot run here: {} (see `seedbed explain servers`)",
                                refused.what()));
  } catch (const external::ProgramFailed& failed) {
    if (ctx.true_now() == Time{}) throw CannotRun(fmt::format("the program {}", failed.what()));
    throw AssertionFailed("program: does not come to rest",
                          fmt::format("the program {}", failed.what()));
  }
  attend(ctx);
}

void Host::launch(Context& ctx) {
  const Launch how = launch_of(parameters_, cluster_, ctx.self(), ctx.rng().next());
  is_running_ = true;
  take_turn(ctx, [&](ProgramNode node) { node.start(how.machine, how.program); });
}

void Host::kill(Context& ctx) {
  is_running_ = false;
  take_turn(ctx, [](ProgramNode node) {
    node->terminate();
    node.run();
  });
}

void Host::run(Context& ctx) {
  take_turn(ctx, [](ProgramNode node) { node.run(); });
}

void Host::on(Context& ctx, const ProgramSynced& synced) {
  take_turn(ctx, [&](ProgramNode node) { node.resume(synced); });
}

void Host::on(Context& ctx, const SyncFailed& failed) {
  take_turn(ctx, [&](ProgramNode node) { node.resume(failed); });
}

/// Handles what the program did in a turn.
void Host::attend(Context& ctx) {
  ProgramNode node(ctx);
  send_segments(ctx);
  for (const std::string& line : node->take_log()) {
    ctx.after({}, Said{printable(line)});
    on_log(ctx, line);
  }
  if (!node->nondeterminism().empty())
    server_journal(ctx).nondeterminism.insert(node->nondeterminism());
  if (!node->refused().empty()) server_journal(ctx).refused.insert(node->refused());
  on_incidents(ctx, node->incidents());
  node.schedule(wake_, Wake{});
  for (const std::string& line : node->take_lines()) on_output(ctx, line);
  // A script that succeeds may leave a daemon behind.
  const int status = node->ended().value_or(0);
  if (!is_running_ || (node->alive() && status == 0)) return;
  kill(ctx);
  on_exit(ctx, status);
}

std::vector<std::string> Host::log_tail(Context& ctx) {
  constexpr std::size_t kLines = 12;
  constexpr std::size_t kColumns = 400;
  const auto& tail = ProgramNode(ctx)->log_tail();
  std::vector<std::string> lines;
  for (std::size_t i = tail.size() - std::min(kLines, tail.size()); i < tail.size(); ++i) {
    lines.push_back(printable(std::string_view(tail[i]).substr(0, kColumns)));
  }
  return lines;
}

// --- The network

void Host::send_segments(Context& ctx) {
  for (external::Segment& out : ProgramNode(ctx)->take_segments()) {
    on_segment(ctx, out);
    if (out.kind != external::Segment::kDatagram) {
      tcp_.send(ctx, out);
    } else if (const auto peer = cluster_.find(out.to.ip)) {
      ctx.send_unsynced(
          *peer, ip::Datagram{
                     {out.from.ip, out.from.port}, {out.to.ip, out.to.port}, std::move(out.bytes)});
    }
  }
}

void Host::on(Context& ctx, const Envelope&, const ip::Segment& segment) {
  bool wakes = false;
  for (const external::Segment& next : tcp_.receive(ctx, segment)) {
    wakes |= ProgramNode(ctx)->deliver(next);
  }
  wakes ? run(ctx) : send_segments(ctx);
}

void Host::on(Context& ctx, const Envelope&, const ip::Datagram& datagram) {
  const bool wakes = ProgramNode(ctx)->deliver({.kind = external::Segment::kDatagram,
                                                .from = {datagram.from.address, datagram.from.port},
                                                .to = {datagram.to.address, datagram.to.port},
                                                .bytes = datagram.bytes});
  wakes ? run(ctx) : send_segments(ctx);
}

void Host::on(Context& ctx, const Retransmit& timer) {
  if (tcp_.retransmit(ctx, timer)) return;
  if (ProgramNode(ctx)->time_out(timer.connection, timer.is_opener)) run(ctx);
}

}  // namespace seedbed::servers
