// The keys of a service that put files into its tree: volumes, tmpfs, secrets and configs.
#include <fmt/format.h>

#include <algorithm>

#include "sim/base/assert.h"
#include "sim/base/list_text.h"
#include "sim/programs/servers/compose/translation.h"
#include "sim/programs/servers/spec/container_forms.h"

namespace seedbed::compose {

namespace {

using servers::mount_target;
using MountKind = tracer::Mount::Kind;

struct Volume {
  std::string type, source, target;
  bool is_read_only = false;
  bool may_create_source = true;
  bool begins_empty = false;
};

/// TARGET, or SOURCE:TARGET with optional modes.
Volume short_volume(const Cursor& at) {
  const std::string text = text_of(at);
  const std::size_t first = text.find(':'), second = text.find(':', first + 1);
  if (first == text.npos) return {"volume", "", text};
  const bool is_path = std::string_view("./~").contains(text[0]);
  Volume volume{is_path ? "bind" : "volume", text.substr(0, first),
                text.substr(first + 1, second - first - 1)};
  if (first == 0) at.error("the source before ':' is empty");
  // Compose ignores the modes that it does not know, and the others tune the host.
  for (std::size_t from = second, end = 0; from != text.npos; from = end) {
    end = text.find(',', from + 1);
    const std::string mode = text.substr(from + 1, end - from - 1);
    volume.is_read_only |= mode == "ro";
    volume.begins_empty |= mode == "nocopy";
  }
  return volume;
}

Volume long_volume(const Cursor& at) {
  allow_only(at,
             {"type", "source", "target", "read_only", "consistency", "bind", "volume", "tmpfs"});
  const std::optional<Cursor> bind = find(at, "bind"), options = find(at, "volume");
  if (bind) allow_only(*bind, {"create_host_path", "selinux", "propagation"});
  if (options) allow_only(*options, {"labels", "nocopy"});
  return {text_of(at, "type"),
          text_of(at, "source"),
          text_of(at, "target"),
          flag_of(at, "read_only"),
          bind && flag_of(*bind, "create_host_path", true),
          options && flag_of(*options, "nocopy")};
}

class Storage {
 public:
  Storage(const Cursor& root, const Cursor& service, Translation& t, servers::ServiceDraft& draft)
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
  void mount(tracer::Mount added) {
    std::erase_if(draft_.container.root.mounts, [&](const tracer::Mount& other) {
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
    const bool is_bind = volume.type == "bind";
    if (is_bind && !is_mountable(at, volume.source)) return;
    if (list_contains("/etc/hostname, /etc/machine-id, /etc/resolv.conf", volume.target))
      return t_.warn(at.node().place, fmt::format("Seedbed provides {} itself.", volume.target));
    const std::string target = mount_target(at, volume.target);
    if (volume.is_read_only) t_.project.notes.insert("A read-only mount is writable, too.");
    if (volume.type == "tmpfs") {
      mount({MountKind::kTmpfs, target});
    } else if (is_bind) {
      add_bind(at, volume.source, target, volume.may_create_source);
      t_.project.notes.insert("The changes to a bind mount never reach the host.");
      note_use(resolved(volume.source), target, volume);
    } else if (volume.type == "volume") {
      mount({volume.begins_empty ? MountKind::kBind : MountKind::kVolume, target});
      if (!volume.source.empty()) add_named_volume(at, volume, target);
    } else {
      at.nearest("type").error("expected the type volume, bind or tmpfs");
    }
  }

  void note_use(const std::string& source, const std::string& target, const Volume& volume) {
    Translation::Uses& uses = t_.uses[source];
    uses.mounts.emplace_back(t_.project.services.size() - 1, target);
    uses.instances += draft_.service.count;
    uses.is_writable |= !volume.is_read_only;
  }

  void add_named_volume(const Cursor& at, const Volume& volume, const std::string& target) {
    const std::optional<Cursor> declared = declaration(at, "volumes", volume.source);
    if (!declared) return;
    allow_only(*declared, {"name", "labels", "driver", "driver_opts", "external"});
    const std::optional<Cursor> options = find(*declared, "driver_opts");
    if (options && text_of(*options, "o").contains("bind")) {
      return add_volume(at, {"bind", text_of(*options, "device"), target, volume.is_read_only});
    }
    if (options || find(*declared, "external") ||
        text_of(*declared, "driver", "local") != "local") {
      t_.warn(declared->node().key_place,
              fmt::format("The volume {} is a new, local one.", volume.source));
    }
    note_use(first_with_name_of(*declared), target, volume);
  }

  /// Docker knows a volume by its `name`, which several entries may have.
  std::string first_with_name_of(const Cursor& volume) const {
    const auto name_in_docker = [&](const Cursor& entry) {
      const std::optional<Cursor> external = find(entry, "external");
      const std::string own =
          external ? text_of(*external, "name", entry.node().key)
                   : t_.variable("COMPOSE_PROJECT_NAME").value_or("") + "_" + entry.node().key;
      return text_of(entry, "name", own);
    };
    const std::vector<Cursor> all = entries_of(root_.nearest("volumes"));
    return std::ranges::find(all, name_in_docker(volume), name_in_docker)->node().key;
  }

  std::string resolved(const std::string& source) const {
    std::error_code unreadable;
    return std::filesystem::weakly_canonical(t_.host_path(source), unreadable);
  }

  /// A service that needs the host's sockets, devices or processes watches or controls the host.
  bool is_mountable(const Cursor& at, const std::string& source) {
    using std::filesystem::file_type;
    std::error_code missing;
    const std::string path = resolved(source);
    const file_type type = std::filesystem::status(path, missing).type();
    const bool is_plain = missing || type == file_type::regular || type == file_type::directory;
    if (source.empty()) return at.error("expected the source of the mount"), false;
    if (is_plain && !path.ends_with(".sock") && path != "/run" && servers::may_be_mounted(path))
      return true;
    t_.refuse(service_, at, "", fmt::format("it needs the host's {}", printable(source)));
    return false;
  }

  void add_bind(const Cursor& at, const std::string& source, const std::string& target,
                bool may_be_missing) {
    std::error_code unreadable;
    const std::string path = resolved(source);
    const bool is_missing = !std::filesystem::exists(path, unreadable);
    if (is_missing && !may_be_missing) {
      at.error(in_quotes(source) + ": no such file or folder");
    } else if (is_missing) {
      t_.warn(at.node().place,
              fmt::format("{} does not exist, so an empty folder is mounted.", source));
    }
    mount({MountKind::kBind, target, is_missing ? "" : path});
  }

  void add_file(const Cursor& at, const char* section, const std::string& folder) {
    const bool is_long = at.node().is_map();
    if (is_long) allow_only(at, {"source", "target", "uid", "gid", "mode"});
    const std::string name = is_long ? text_of(at, "source") : text_of(at);
    const std::string given = text_of(at, "target", name);
    const std::string target = mount_target(at, given.starts_with('/') ? given : folder + given);
    const std::optional<Cursor> declared = declaration(at, section, name);
    if (!declared) return;
    if (find(*declared, "external") && !find(*declared, "file"))
      return t_.refuse(service_, at, section, "an external file comes from a container engine");
    allow_only(*declared, {"file", "environment", "content", "name", "labels", "external"});
    if (const auto file = find(*declared, "file")) {
      if (!is_mountable(*file, text_of(*file))) return;
      add_bind(*file, text_of(*file), target, false);
      return note_use(resolved(text_of(*file)), target,
                      {"bind", "", target, /*is_read_only=*/true});
    }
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
  servers::ServiceDraft& draft_;
};

/// Where a service mounts a folder, it also sees what others mount from within it. So it gets a
/// further mount for each of those, and the rest of the folder stays on its own disk.
void add_nested_mounts(Translation& t) {
  const auto contains = [](const std::string& outer, const std::string& inner) {
    return (inner + "/").starts_with(outer + "/");
  };
  for (auto& [inner, uses] : t.uses) {
    const bool is_writable = uses.is_writable;
    for (std::filesystem::path outer = inner; outer.is_absolute() && outer != "/";) {
      const auto around = t.uses.find(outer = outer.parent_path());
      if (around == t.uses.end() || !(is_writable || around->second.is_writable)) continue;
      for (const auto& use : around->second.mounts) {
        servers::ServiceDraft& draft = t.project.services[use.first];
        std::vector<tracer::Mount>& mounts = draft.container.root.mounts;
        const std::string target = use.second + inner.substr(outer.native().size());
        const auto hides_it = [&](const tracer::Mount& m) {
          return m.target.size() > use.second.size() && contains(m.target, target);
        };
        if (std::ranges::any_of(mounts, hides_it)) continue;
        mounts.push_back({MountKind::kBind, target});
        uses.mounts.emplace_back(use.first, target);
        uses.instances += draft.service.count, uses.is_writable = true;
        if (!is_writable) continue;
        t.warn(draft.at("disk").node().place,
               fmt::format("{} is also part of a mount of {}, so it is shared, and a power failure "
                           "loses nothing there.",
                           std::filesystem::path(inner).lexically_relative(t.folder).string(),
                           draft.service.name));
      }
    }
  }
}

}  // namespace

void translate_storage(const Cursor& root, const Cursor& service, Translation& t,
                       servers::ServiceDraft& draft) {
  Storage(root, service, t, draft).translate();
}

void share_volumes(Translation& t) {
  add_nested_mounts(t);
  for (const auto& [source, uses] : t.uses) {
    const bool is_folder = source.starts_with('/');
    if (uses.instances < 2 || (is_folder && !uses.is_writable)) continue;
    // A folder that does not exist is a volume with the path as its name.
    std::error_code unreadable;
    std::string name = source;
    if (is_folder && !std::filesystem::exists(source, unreadable)) {
      name = "new-" + std::filesystem::path(source).lexically_relative(t.folder).string();
      std::ranges::replace(name, '/', '-');
    }
    for (const auto& [service, target] : uses.mounts) {
      // A volume that is bound to a folder has two mounts at its target.
      std::vector<tracer::Mount>& mounts = t.project.services[service].container.root.mounts;
      const auto is_there = [&at = target](const tracer::Mount& m) { return m.target == at; };
      const auto first = std::ranges::find_if(mounts, is_there);
      SEEDBED_ASSERT(first != mounts.end(), "each use of a volume has a mount");
      first->kind = MountKind::kShared, first->source = name;
      mounts.erase(std::remove_if(first + 1, mounts.end(), is_there), mounts.end());
    }
  }
}

}  // namespace seedbed::compose
