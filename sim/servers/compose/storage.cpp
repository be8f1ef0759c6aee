// The keys of a service that put files into its tree: volumes, tmpfs, secrets and configs.
#include <fmt/format.h>

#include <algorithm>

#include "sim/servers/compose/translation.h"
#include "sim/servers/spec/container_forms.h"

namespace seedbed::compose {

namespace {

using detail::mount_target;
using MountKind = external::Mount::Kind;

struct Volume {
  std::string type, source, target;
  bool is_read_only = false;
  bool may_create_source = true;
};

/// TARGET, or SOURCE:TARGET with optional modes.
Volume short_volume(const Cursor& at) {
  const std::string text = text_of(at);
  const std::size_t first = text.find(':'), second = text.find(':', first + 1);
  if (first == text.npos) return {"volume", "", text};
  const bool is_path = std::string_view("./~").find(text[0]) != text.npos;
  Volume volume{is_path ? "bind" : "volume", text.substr(0, first),
                text.substr(first + 1, second - first - 1)};
  if (first == 0) at.error("the source before ':' is empty");
  constexpr std::string_view kModes[] = {"rw", "ro", "z", "Z", "cached", "delegated", "consistent"};
  for (std::size_t from = second, end = 0; from != text.npos; from = end) {
    end = text.find(',', from + 1);
    const std::string mode = text.substr(from + 1, end - from - 1);
    volume.is_read_only |= mode == "ro";
    if (std::ranges::count(kModes, mode) == 0) {
      at.error(fmt::format("the mode {} is not supported", in_quotes(mode)));
    }
  }
  return volume;
}

Volume long_volume(const Cursor& at) {
  allow_only(at,
             {"type", "source", "target", "read_only", "consistency", "bind", "volume", "tmpfs"});
  const std::optional<Cursor> bind = find(at, "bind"), options = find(at, "volume");
  if (bind) allow_only(*bind, {"create_host_path", "selinux"});
  if (options) allow_only(*options, {"labels"});
  return {text_of(at, "type"), text_of(at, "source"), text_of(at, "target"),
          flag_of(at, "read_only"), bind && flag_of(*bind, "create_host_path", true)};
}

class Storage {
 public:
  Storage(const Cursor& root, const Cursor& service, Translation& t, detail::ServiceDraft& draft)
      : root_(root), service_(service), t_(t), draft_(draft) {}

  void translate() {
    draft_.given("disk", service_.nearest("volumes"));
    for (const Cursor& at : items_of(service_, "volumes")) {
      add_volume(at, at.node().is_map() ? long_volume(at) : short_volume(at));
    }
    for (const Cursor& at : items_of(service_, "tmpfs")) {
      const std::string text = text_of(at);
      mount({MountKind::kTmpfs, mount_target(at, text.substr(0, text.find(':')))});
    }
    for (const Cursor& at : items_of(service_, "secrets")) add_file(at, "secrets", "/run/secrets/");
    for (const Cursor& at : items_of(service_, "configs")) add_file(at, "configs", "/");
  }

 private:
  /// It replaces an earlier mount of the same kind at that path.
  void mount(external::Mount added) {
    std::erase_if(draft_.container.root.mounts, [&](const external::Mount& other) {
      return other.kind == added.kind && other.target == added.target;
    });
    draft_.container.root.mounts.push_back(std::move(added));
  }

  /// Returns the entry of a top-level section such as `volumes`.
  std::optional<Cursor> declaration(const Cursor& at, const char* section,
                                    const std::string& name) const {
    const std::optional<Cursor> all = find(root_, section);
    const YamlNode* const node = all && all->node().is_map() ? all->node().find(name) : nullptr;
    if (node != nullptr) return all->child(*node);
    at.error(fmt::format("{} is not declared under `{}`", in_quotes(name), section));
    return std::nullopt;
  }

  void add_volume(const Cursor& at, const Volume& volume) {
    const std::string target = mount_target(at, volume.target);
    if (volume.is_read_only) t_.project.notes.insert("A read-only mount is writable, too.");
    if (volume.type == "tmpfs") {
      mount({MountKind::kTmpfs, target});
    } else if (volume.type == "bind") {
      add_bind(at, volume.source, target, volume.may_create_source);
      t_.project.notes.insert(
          "Each instance works on its own copy of a bind mount. Its changes reach neither the host "
          "nor another service.");
    } else if (volume.type == "volume") {
      if (!volume.source.empty()) claim_volume(at, volume.source);
      mount({MountKind::kVolume, target});
    } else {
      at.nearest("type").error("expected the type volume, bind or tmpfs");
    }
  }

  void claim_volume(const Cursor& at, const std::string& name) {
    const std::optional<Cursor> declared = declaration(at, "volumes", name);
    if (!declared) return;
    const auto [owner, is_first] = t_.owners.try_emplace(name, at.path());
    if (!is_first || draft_.service.count > 1) {
      return at.error(fmt::format(
          "the volume {} cannot be shared with {}, because each instance has its own disk",
          in_quotes(name), is_first ? "other replicas" : owner->second));
    }
    allow_only(*declared, {"name", "labels", "driver"});
    if (text_of(*declared, "driver", "local") != "local") {
      declared->nearest("driver").error("only the driver `local` is supported");
    }
  }

  void add_bind(const Cursor& at, const std::string& source, const std::string& target,
                bool may_be_missing) {
    using std::filesystem::file_type;
    std::error_code missing;
    const std::string path = std::filesystem::weakly_canonical(t_.host_path(source), missing);
    const file_type type = std::filesystem::status(path, missing).type();
    const bool is_plain = missing || type == file_type::regular || type == file_type::directory;
    if (source.empty() || !is_plain || path.ends_with(".sock") || !detail::may_be_mounted(path)) {
      at.error(in_quotes(source) + " cannot be mounted: expected an ordinary file or folder");
    } else if (missing && !may_be_missing) {
      at.error(in_quotes(source) + ": no such file or folder");
    } else if (missing) {
      t_.warn(at.node().place,
              fmt::format("{} does not exist, so an empty folder is mounted.", source));
    }
    mount({MountKind::kBind, target, missing ? "" : path});
  }

  void add_file(const Cursor& at, const char* section, const std::string& folder) {
    const bool is_long = at.node().is_map();
    if (is_long) allow_only(at, {"source", "target", "uid", "gid", "mode"});
    const std::string name = is_long ? text_of(at, "source") : text_of(at);
    const std::string given = text_of(at, "target", name);
    const std::string target = mount_target(at, given.starts_with('/') ? given : folder + given);
    const std::optional<Cursor> declared = declaration(at, section, name);
    if (!declared) return;
    allow_only(*declared, {"file", "environment", "content", "name", "labels"});
    if (const auto file = find(*declared, "file"))
      return add_bind(*file, text_of(*file), target, false);
    if (const auto content = find(*declared, "content"))
      return mount({MountKind::kText, target, text_of(*content)});
    const std::string variable = text_of(*declared, "environment");
    if (const auto value = t_.variable(variable)) return mount({MountKind::kText, target, *value});
    if (!declared->errors().clean(declared->path())) return;
    declared->error(variable.empty() ? "expected `file`, `environment` or `content`"
                                     : fmt::format("the variable {} is not set", variable));
  }

  const Cursor &root_, &service_;
  Translation& t_;
  detail::ServiceDraft& draft_;
};

}  // namespace

void translate_storage(const Cursor& root, const Cursor& service, Translation& t,
                       detail::ServiceDraft& draft) {
  Storage(root, service, t, draft).translate();
}

}  // namespace seedbed::compose
