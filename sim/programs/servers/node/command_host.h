// Where the command runs that adds or removes a member.
#pragma once

#include <cstdint>
#include <string_view>

namespace seedbed::servers {

enum class CommandHost : std::uint8_t {
  kOthers,      // The other members, in turn.
  kMember,      // The server that joins or leaves.
  kMemberIfUp,  // That server, or the others while it is not running.
};

constexpr std::string_view name_of(CommandHost host) {
  if (host == CommandHost::kOthers) return "others";
  return host == CommandHost::kMember ? "member" : "member_if_up";
}

}  // namespace seedbed::servers
