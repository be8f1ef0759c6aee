// The key `compose`: one file, several, or a map that also changes them.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/folders.h"

namespace seedbed::detail {

struct ComposeKey {
  bool empty() const { return files.empty(); }

  std::vector<std::string> files;
  bool is_exact = false;  // They were given as a list, so no further file is looked for.
  std::vector<std::string> without = {};
  YamlNode overrides = {};
  std::string images = {};
};

struct ComposeFilesForm {
  void read(const Cursor& at, ComposeKey& out) const {
    out.is_exact = at.node().is_list();
    NamesForm{}.read(at, out.files);
    if (out.files.empty()) at.error("expected at least one file");
  }
  Shape shape() const { return NamesForm{}.shape(); }
};

struct ComposeOverridesForm {
  void read(const Cursor& at, YamlNode& out) const {
    if (!at.expect_map("a map from services to their keys")) return;
    for (const YamlNode& service : at.node().children)
      at.child(service).expect_map("a map of keys, such as { privileged: null }");
    out = at.node();
  }
  Shape shape() const {
    Shape map;
    map.kind = Shape::Kind::kMap, map.open = true;
    return map;
  }
};

template <class F>
void fields(F& f, ComposeKey& key) {
  f("file", key, "Compose file, or a list of files to merge", ComposeFilesForm{}, Need::kRequired);
  f("without", key.without, "services to leave out, with the dependencies on them", NamesForm{});
  f("override", key.overrides,
    "by service, keys of Compose that replace those of the files; null removes a key",
    ComposeOverridesForm{});
  f("images", key.images, "`docker save` archive that holds the images of all services",
    TextForm{true});
}

struct ComposeForm {
  void read(const Cursor& at, ComposeKey& out) const {
    at.node().is_map() ? MapForm<ComposeKey>{}.read(at, out) : ComposeFilesForm{}.read(at, out);
  }
  Shape shape() const {
    Shape either = ComposeFilesForm{}.shape();
    either.parts.push_back(MapForm<ComposeKey>{}.shape());
    return either;
  }
};

}  // namespace seedbed::detail
