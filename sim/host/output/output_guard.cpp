#include "sim/host/output/output_guard.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <fstream>

#include "sim/host/errors.h"
#include "sim/host/format.h"
#include "sim/host/result_descriptor.h"
#include "sim/scenario/yaml/text_file.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::host {

namespace fs = std::filesystem;

namespace {

/// Returns where a file at this path is, or would be created. It follows dangling links too.
fs::path place_of_output(const fs::path& path) {
  constexpr int kMostLinks = 40;
  std::error_code none;
  fs::path place;
  int links = 0;
  for (const fs::path& part : fs::absolute(path, none)) {
    if (part.empty() || part == ".") continue;
    place = part == ".." ? place.parent_path() : place / part;
    while (fs::is_symlink(place, none) && ++links <= kMostLinks) {
      const fs::path target = place.parent_path() / fs::read_symlink(place, none);
      place = fs::weakly_canonical(target, none);
    }
  }
  return place;
}

bool is_at_or_below(const fs::path& place, const fs::path& folder) {
  return std::mismatch(folder.begin(), folder.end(), place.begin(), place.end()).first ==
         folder.end();
}

bool is_open_as(const fs::path& path, int descriptor) {
  struct stat named = {};
  struct stat opened = {};
  return stat(path.c_str(), &named) == 0 && fstat(descriptor, &opened) == 0 &&
         named.st_dev == opened.st_dev && named.st_ino == opened.st_ino;
}

/// Such a path may lead to a regular file, if the shell has redirected the descriptor.
bool names_a_descriptor(std::string_view path) {
  return path.starts_with("/dev/std") || path.starts_with("/dev/fd/") || path.starts_with("/proc/");
}

/// Returns an unnamed copy of the file, or a closed stream if there is no room for one.
std::fstream spare_copy_of(const fs::path& file) {
  std::error_code none;
  for (const fs::path& folder : {file.parent_path(), fs::temp_directory_path(none)}) {
    std::string name = (folder / ".seedbed-XXXXXX").string();
    const int created = mkstemp(name.data());
    if (created < 0) continue;
    std::fstream copy(name, std::ios::in | std::ios::out | std::ios::binary);
    close(created);
    unlink(name.c_str());
    copy << std::ifstream(file, std::ios::binary).rdbuf() << std::flush;
    if (copy) return copy;
  }
  return {};
}

}  // namespace

void OutputGuard::Claim::refuse(std::string_view why) const {
  throw BadInput(fmt::format("{}{}{}: {}", option, option.empty() ? "" : " ", shown(path), why));
}

Destination OutputGuard::open(std::string_view option, const std::string& path, FileKind kind) {
  Destination output{path, kind};
  if (path.empty()) return output;
  const Claim claim{std::string(option), path, place_of_output(path), kind};
  if (path == "-") {
    if (kind == FileKind::kTrace) return output;
    claim.refuse("this output cannot share stdout with the result; expected a path");
  }
  if (!claim.is_folder() && kind != FileKind::kNew) {
    const bool names_stdout =
        path == "/dev/stdout" || path == "/dev/fd/1" || path == "/proc/self/fd/1";
    if (names_stdout && kind != FileKind::kDatabase) return {"-", kind};
    std::error_code none;
    if (fs::is_character_file(path, none) || fs::is_fifo(path, none) || fs::is_socket(path, none)) {
      return output;
    }
    if (kind != FileKind::kDatabase && names_a_descriptor(path) &&
        is_open_as(path, result_descriptor)) {
      output.path = "-";
      return output;
    }
  }
  add(claim);
  if (kind == FileKind::kDatabase) {
    for (const char* suffix : {"-wal", "-shm", "-journal"}) {
      add({claim.option, path + suffix, place_of_output(claim.place.string() + suffix),
           FileKind::kDatabaseJournal});
    }
  }
  output.is_file = !claim.is_folder();
  return output;
}

void OutputGuard::add(const Claim& claim) {
  refuse_if_in_use(claim);
  refuse_other_contents(claim);
  refuse_if_unwritable(claim);
  claims_.push_back(claim);
}

void OutputGuard::refuse_if_in_use(const Claim& claim) const {
  std::error_code none;
  for (const std::string& input : inputs_) {
    if (input == "-" ? !is_open_as(claim.place, STDIN_FILENO)
                     : !fs::equivalent(claim.place, input, none)) {
      continue;
    }
    claim.refuse(fmt::format("would overwrite {}, an input of this command",
                             input == "-" ? "stdin" : shown(input)));
  }
  for (const Claim& other : claims_) {
    const bool collides = (!other.is_folder() && is_at_or_below(claim.place, other.place)) ||
                          (!claim.is_folder() && (is_at_or_below(other.place, claim.place) ||
                                                  fs::equivalent(claim.place, other.place, none)));
    if (!collides) continue;
    claim.refuse(fmt::format("conflicts with {}, another output of this command{}",
                             shown(other.path),
                             other.option.empty() ? "" : " (" + other.option + ")"));
  }
  if (claim.kind != FileKind::kExtended && !names_a_descriptor(claim.path) &&
      (is_open_as(claim.place, result_descriptor) || is_open_as(claim.place, STDERR_FILENO))) {
    claim.refuse("stdout or stderr is redirected to the same file");
  }
}

void OutputGuard::refuse_other_contents(const Claim& claim) {
  std::error_code none;
  const fs::file_status status = fs::status(claim.place, none);
  if (claim.kind == FileKind::kNew && (fs::exists(status) || fs::is_symlink(claim.path, none))) {
    claim.refuse("already exists; no files were written");
  }
  if (!claim.is_folder() && (fs::is_directory(status) || claim.path.ends_with('/'))) {
    claim.refuse("expected a file, got a directory");
  }
  if (!fs::exists(status)) return;
  if (claim.is_folder()) {
    if (!fs::is_directory(status)) claim.refuse("expected a directory, got a file");
    if (claim.kind == FileKind::kEmptyFolder && !fs::is_empty(claim.place, none)) {
      claim.refuse("expected a new or empty directory");
    }
    return;
  }
  if (!fs::is_regular_file(status)) claim.refuse("expected a regular file");
  const FileText file = read_text_file(claim.place.string(), kMostBytes);
  if (!file.error.empty()) claim.refuse(file.error);
  if (file.text.empty() || is_earlier_output(claim.kind, file.text)) return;
  claim.refuse(
      fmt::format("the file exists and is not {} from Seedbed; remove it or choose another path",
                  noun_of(claim.kind)));
}

void OutputGuard::refuse_if_unwritable(const Claim& claim) const {
  std::error_code none;
  const auto will_exist = [&](const fs::path& folder) {
    return claim.is_folder() || std::ranges::any_of(claims_, [&](const Claim& other) {
             return other.is_folder() && is_at_or_below(other.place, folder);
           });
  };
  fs::path existing = claim.place;
  if (!fs::exists(existing, none)) {
    do {
      existing = existing.parent_path();
    } while (existing.has_relative_path() && !fs::exists(existing, none) && will_exist(existing));
    existing /= ".";  // This fails below a regular file.
  } else if (claim.is_folder()) {
    return;  // The files in it are checked separately.
  }
  if (access(existing.c_str(), W_OK) == 0) return;
  claim.refuse("cannot be written: " + std::generic_category().message(errno));
}

int OutputGuard::keep_on_bad_input(const std::function<int()>& run) const {
  std::vector<std::pair<fs::path, std::fstream>> copies;
  for (const Claim& claim : claims_) {
    std::error_code none;
    const bool is_log = claim.kind == FileKind::kNodeLog;
    if (!is_log || !fs::exists(claim.place, none) || fs::is_empty(claim.place, none)) continue;
    std::fstream copy = spare_copy_of(claim.place);
    if (copy.is_open()) copies.emplace_back(claim.place, std::move(copy));
  }
  const int code = run();
  if (code != kBadInput) return code;
  for (auto& [place, copy] : copies) {
    copy.seekg(0);
    std::ofstream original(place, std::ios::binary);
    original << copy.rdbuf() << std::flush;
    if (!original) fail_to_write(place.string());
  }
  return code;
}

}  // namespace seedbed::host
