#include "protocols/servers/server.h"

#include <fmt/format.h>
#include <sys/wait.h>

#include <algorithm>

namespace seedbed::servers {

const RoleInfo* find_role(std::string_view name) {
  for (const RoleInfo& role : kRoles) {
    if (!name.empty() && (role.name == name || role.also == name)) return &role;
  }
  return nullptr;
}

void Server::configure(const Parameters& parameters) {
  constexpr std::string_view kOr = " | ";
  Host::configure(parameters);
  for (const auto& [name, alternatives] : parameters.roles.entries()) {
    for (std::string_view rest = alternatives; !rest.empty();) {
      const std::string_view text = rest.substr(0, rest.find(kOr));
      if (!text.empty()) announcements_.emplace_back(text, find_role(name)->name);
      rest.remove_prefix(std::min(text.size() + kOr.size(), rest.size()));
    }
  }
}

void Server::on(Context& ctx, const Terminate&) {
  ctx.after({}, Terminated{});
  kill(ctx);
}

void Server::on(Context& ctx, const Relaunch&) {
  if (is_running_) return;
  role_ = {};
  launch(ctx);
}

void Server::on_log(Context& ctx, std::string_view line) {
  for (const auto& [text, role] : announcements_) {
    if (line.find(text) == line.npos) continue;
    role_ = role;
    announced_at_ = static_cast<std::uint64_t>(ctx.true_now().count() / (1_ms).count());
    return;
  }
}

void Server::on_exit(Context& ctx, int status, const std::string& end) {
  // These are the shell's codes for a program that is missing or not executable.
  const bool is_missing =
      WIFEXITED(status) && (WEXITSTATUS(status) == 126 || WEXITSTATUS(status) == 127);
  if (is_missing && ctx.true_now() <= Time{} + parameters_.warmup) {
    throw CannotRun(fmt::format("the server on {} {}", cluster_.name_of(ctx.self()), end));
  }
  ctx.count("server_exits");
  Diary::Exits& exits = diary_->exits[cluster_.name_of(ctx.self())];
  ++exits.count;
  exits.last = fmt::format("at {} it {}", to_text(ctx.true_now()), end);
  ctx.after(parameters_.restart, Relaunch{});
}

}  // namespace seedbed::servers
