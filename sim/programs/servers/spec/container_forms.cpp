#include "sim/programs/servers/spec/container_forms.h"

#include <algorithm>
#include <filesystem>

#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/folders.h"
#include "sim/scenario/keys/shell_command.h"

namespace seedbed::servers {

namespace {

constexpr ListForm<TextForm> kImageWords = {"a list of words"};

constexpr const char* kMountablePaths =
    "expected a path other than /, and outside /dev, /proc and /sys";
constexpr const char* kProvidedPaths[] = {"/.seedbed/",          "/etc/hostname/",   "/etc/hosts/",
                                          "/etc/ld.so.preload/", "/etc/machine-id/", "/etc/mtab/",
                                          "/etc/nsswitch.conf/", "/etc/resolv.conf/"};

std::string existing_host_path(const Cursor& at, const std::string& text) {
  std::error_code missing;
  std::string path = std::filesystem::canonical(
      std::filesystem::path(at.in_project().directory()) / text, missing);
  if (missing) at.error(in_quotes(text) + ": no such file or folder");
  return path;
}

}  // namespace

bool may_be_mounted(const std::string& path) {
  const std::string folder = std::filesystem::path(path + "/").lexically_normal();
  return folder != "/" && !folder.starts_with("/dev/") && !folder.starts_with("/proc/") &&
         !folder.starts_with("/sys/");
}

std::string mount_target(const Cursor& at, const std::string& path) {
  const std::filesystem::path folder = (std::filesystem::path(path) / "").lexically_normal();
  const auto is_below = [&](const char* own) { return folder.string().starts_with(own); };
  if (!path.starts_with('/')) {
    at.error("expected an absolute path as the target");
  } else if (std::ranges::any_of(kProvidedPaths, is_below)) {
    at.error("expected another target, since Seedbed provides " + path);
  } else if (!may_be_mounted(path)) {
    at.error(kMountablePaths);
  }
  return folder.parent_path();
}

void AddressForm::read(const Cursor& at, std::string& out) const {
  TextForm{true}.read(at, out);
  const std::uint32_t address = address_in(out);
  if (address >> 24 == 0 || address >> 24 == 127 || address >> 24 >= 224) {
    at.error("expected an IPv4 address such as 172.20.0.5, got " + in_quotes(out));
  }
}
Shape AddressForm::shape() const { return TextForm{true}.shape(); }

void ImageForm::read(const Cursor& at, std::string& out) const {
  TextForm{true}.read(at, out);
  if (!out.empty()) check(at, out);
}
void ImageForm::check(const Cursor& at, std::string& out) {
  const std::string path = out.substr(0, out.rfind('#'));
  const bool is_archive = path.contains(".tar") && !path.contains(':');
  if (out.starts_with('.') || out.starts_with('/') || is_archive) {
    out = existing_host_path(at, path) + out.substr(path.size());
    return;
  }
  const NameForm name = {"-_./:@", false, true};
  const auto is_allowed = [&](char c) { return name.complaint(std::string{'a', c}).empty(); };
  if (!name.complaint(out.substr(0, 1)).empty() || !std::ranges::all_of(out, is_allowed)) {
    at.error("expected an image such as redis:7 or ./app.tar, got " + in_quotes(out));
  }
}
Shape ImageForm::shape() const { return TextForm{true}.shape(); }

void ImageCommandForm::read(const Cursor& at, std::vector<std::string>& out) const {
  if (at.node().is_list()) return kImageWords.read(at, out);
  std::string line;
  TextForm{true}.read(at, line);
  out = has_shell_syntax(line) ? std::vector<std::string>{"/bin/sh", "-c", line}
                               : split_command(line);
  if (out.empty() && !line.empty()) at.error("the command has an unterminated quote");
}
Shape ImageCommandForm::shape() const {
  return Shape::either({TextForm{true}.shape(), kImageWords.shape()});
}

void MountsForm::read(const Cursor& at, std::vector<tracer::Mount>& out) const {
  using enum tracer::Mount::Kind;
  if (kind == kVolume || kind == kTmpfs) {
    std::vector<std::string> targets;
    NamesForm{}.read(at, targets);
    if (!at.errors().clean(at.path())) return;
    for (const std::string& target : targets) out.push_back({kind, mount_target(at, target)});
    return;
  }
  if (!at.expect_map("a map whose keys are absolute paths")) return;
  for (const YamlNode& child : at.node().children) {
    const Cursor entry = at.child(child);
    std::string source;
    TextForm{}.read(entry, source);
    const bool is_path = source.starts_with('.') || source.contains('/');
    if (kind == kShared && source.empty()) entry.error("expected a volume's name, or a folder");
    if ((kind == kBind && !source.empty()) || (kind == kShared && is_path)) {
      source = existing_host_path(entry, source);
      if (!source.empty() && !may_be_mounted(source)) entry.error(kMountablePaths);
    }
    out.push_back({kind, mount_target(entry, child.key), source});
  }
}
Shape MountsForm::shape() const {
  using enum tracer::Mount::Kind;
  if (kind == kVolume || kind == kTmpfs) return NamesForm{}.shape();
  return {.kind = Shape::Kind::kMap, .open = true};
}

}  // namespace seedbed::servers
