// A file, folder or link that the tracer generates. An entry only holds functions, so nothing is
// computed for the parts of the tree that a path does not lead through.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace seedbed::tracer::proc {

struct Entry;
using Entries = std::vector<Entry>;

struct Entry {
  enum class Kind : std::uint8_t {
    kFile,        // It is generated each time that it is opened.
    kSetting,     // It is generated once, and programs may then change it.
    kLink,        // `text` is the target.
    kKernelLink,  // `real` is the kernel's own link, such as that of a descriptor.
    kFolder,
  };

  /// A name such as "net/core/somaxconn" implies its folders.
  std::string name;
  Kind kind = Kind::kFile;
  std::function<std::string()> text = {};
  /// For a file, this is the kernel's file that receives writes, if any.
  std::string real = {};
  std::function<Entries()> children = {};
  /// A folder may also have numbered children, such as processes. `numbered` may find more of them
  /// than `numbers` lists.
  std::function<std::vector<int>()> numbers = {};
  std::function<std::optional<Entry>(int)> numbered = {};
};

inline Entry file(std::string name, std::function<std::string()> text) {
  return {std::move(name), Entry::Kind::kFile, std::move(text)};
}
inline Entry fixed(std::string name, std::string text, Entry::Kind kind = Entry::Kind::kFile) {
  return {std::move(name), kind, [text = std::move(text)] { return text; }};
}
/// A file with one line.
inline Entry value(std::string name, const std::string& line) {
  return fixed(std::move(name), line + "\n");
}
inline Entry link_to(std::string name, std::string target) {
  return fixed(std::move(name), std::move(target), Entry::Kind::kLink);
}
inline Entry folder(std::string name, std::function<Entries()> children = {}) {
  return {.name = std::move(name), .kind = Entry::Kind::kFolder, .children = std::move(children)};
}

}  // namespace seedbed::tracer::proc
