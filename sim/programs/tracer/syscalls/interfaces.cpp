// The ioctls on network interfaces.
#include <linux/sockios.h>
#include <netinet/in.h>
#include <sys/ioctl.h>

#include <algorithm>
#include <cstring>

#include "sim/programs/tracer/syscalls/sockets.h"

namespace seedbed::tracer {

namespace {

void set_ip(sockaddr& to, std::uint32_t ip) {
  const sockaddr_in address = {AF_INET, 0, {htonl(ip)}, {}};
  std::memcpy(&to, &address, sizeof address);
}

void set_name(ifreq& to, std::string_view name) {
  to.ifr_name[name.copy(to.ifr_name, IFNAMSIZ - 1)] = '\0';
}

SyscallResult list_interfaces(Task& task, UserPtr<ifconf> argument) {
  ifconf list = task.read(argument);
  std::size_t count = 0;
  for (const Interface& interface : task.machine().network().interfaces()) {
    ifreq entry = {};
    set_name(entry, interface.name);
    set_ip(entry.ifr_addr, interface.address);
    if (list.ifc_buf != nullptr) {
      if (list.ifc_len < static_cast<int>((count + 1) * sizeof entry)) break;
      task.write(UserPtr<ifreq>::of(list.ifc_buf) + count, entry);
    }
    ++count;
  }
  list.ifc_len = static_cast<int>(count * sizeof(ifreq));
  task.write(argument, list);
  return 0;
}

}  // namespace

SyscallResult interface_ioctl(Task& task, Flags request, UserPtr<int> argument) {
  if (_IOC_TYPE(request) != SOCK_IOC_TYPE) return Errno{ENOTTY};
  if (request == SIOCGIFCONF) return list_interfaces(task, argument.at<ifconf>(0));
  ifreq asked = task.read(argument.at<ifreq>(0));
  const std::string_view name(asked.ifr_name, strnlen(asked.ifr_name, IFNAMSIZ));
  const std::vector<Interface> all = task.machine().network().interfaces();
  const auto found = std::ranges::find_if(all, [&](const Interface& interface) {
    return request == SIOCGIFNAME ? interface.index == asked.ifr_ifindex : interface.name == name;
  });
  const Interface& interface = found == all.end() ? all.front() : *found;
  switch (request) {
    case SIOCGIFADDR: set_ip(asked.ifr_addr, interface.address); break;
    case SIOCGIFNETMASK: set_ip(asked.ifr_netmask, interface.netmask()); break;
    case SIOCGIFBRDADDR: set_ip(asked.ifr_broadaddr, interface.broadcast()); break;
    case SIOCGIFFLAGS: asked.ifr_flags = static_cast<short>(interface.flags()); break;
    case SIOCGIFMTU: asked.ifr_mtu = interface.mtu(); break;
    case SIOCGIFNAME: set_name(asked, interface.name); break;
    case SIOCGIFINDEX: asked.ifr_ifindex = interface.index; break;
    case SIOCGIFHWADDR:
      asked.ifr_hwaddr = {interface.hardware_type(), {}};
      std::ranges::copy(interface.hardware_address(), asked.ifr_hwaddr.sa_data);
      break;
    default: return Errno{EPERM};
  }
  if (found == all.end()) return Errno{ENODEV};
  task.write(argument.at<ifreq>(0), asked);
  return 0;
}

}  // namespace seedbed::tracer
