#include "sim/run/plugin.h"

#include <dlfcn.h>
#include <fmt/format.h>
#include <link.h>

#include <exception>
#include <filesystem>
#include <span>

#include "sim/protocol/protocol.h"

namespace seedbed {

static std::string canonical(const std::string& path) {
  std::error_code failed;
  return std::filesystem::weakly_canonical(path, failed).string();
}

/// Returns the name of the loaded file that contains the address. A sweep asks for every seed, and
/// `dladdr` would also search all symbols of that file.
static const char* file_containing(const void* address) {
  struct Search {
    ElfW(Addr) address;
    const char* file;
  } search{reinterpret_cast<ElfW(Addr)>(address), nullptr};
  const auto visit = [](dl_phdr_info* file, std::size_t, void* data) {
    Search& wanted = *static_cast<Search*>(data);
    for (const auto& part : std::span(file->dlpi_phdr, file->dlpi_phnum)) {
      if (part.p_type == PT_LOAD && wanted.address - file->dlpi_addr - part.p_vaddr < part.p_memsz)
        wanted.file = file->dlpi_name;
    }
    return wanted.file != nullptr ? 1 : 0;
  };
  dl_iterate_phdr(visit, &search);
  return search.file;
}

std::string plugin_of(const Protocol& protocol) {
  if (is_built_in(protocol)) return "";
  const char* const file = file_containing(&protocol);
  const char* const ours = file_containing(reinterpret_cast<const void*>(&load_plugin));
  return file != nullptr && file != ours && *file != '\0' ? canonical(file) : "";
}

std::vector<std::string> loaded_plugins() {
  std::vector<std::string> paths;
  for (const Protocol* protocol : all_protocols()) {
    std::string path = plugin_of(*protocol);
    if (!path.empty()) paths.push_back(std::move(path));
  }
  return paths;
}

std::string load_plugin_for(std::string_view protocol, const std::string& path) {
  const Protocol* known = find_protocol(protocol);
  const bool linked = known != nullptr && !is_built_in(*known) && plugin_of(*known).empty();
  return linked ? "" : load_plugin(path);
}

namespace {

void (*load_hook)(const char* path) = [](const char*) {};

std::string open_plugin(const std::string& place) {
  void* library = dlopen(place.c_str(), RTLD_NOW | RTLD_LOCAL);
  if (library == nullptr) return dlerror();
  const auto entry = reinterpret_cast<PluginEntry>(dlsym(library, "seedbed_protocol"));
  if (entry == nullptr) return "does not export the symbol seedbed_protocol";
  const Protocol* protocol = entry(kPluginAbi);
  if (protocol == nullptr) return "was built for a different version of Seedbed";
  if (add_protocol(*protocol)) return "";
  return fmt::format(
      "the protocol '{}' or one of its workloads is already registered; to replace the plugin that "
      "a scenario names, use --set plugin=FILE",
      protocol->name);
}

}  // namespace

void on_plugin_load(void (*hook)(const char* path)) { load_hook = hook; }

std::string load_plugin(const std::string& path) {
  const std::string place = canonical(path);
  for (const std::string& loaded : loaded_plugins()) {
    if (loaded == place) return "";
  }
  load_hook(path.c_str());
  std::string wrong;
  try {
    wrong = open_plugin(place);
  } catch (const std::exception& e) {
    wrong = fmt::format("threw an exception while loading: {}", e.what());
  } catch (...) {
    wrong = "threw an exception while loading";
  }
  load_hook(nullptr);
  return wrong;
}

}  // namespace seedbed
