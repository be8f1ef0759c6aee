#include "tools/cli/drafts/references.h"

#include <fmt/format.h>

#include <deque>

#include "sim/host/errors.h"
#include "sim/programs/servers/conversation/forms.h"

namespace seedbed::cli::drafts {

namespace {

namespace fs = std::filesystem;

constexpr const char* kFiles = "x-included-files";

/// The files in the order in which they were found. The first is the document itself.
struct Files {
  std::string pointer_to(const fs::path& file) {
    constexpr std::size_t kMost = 2'000;
    const auto [place, is_new] = numbers.try_emplace(fs::weakly_canonical(file), paths.size());
    if (is_new) paths.push_back(file.lexically_normal());
    if (paths.size() > kMost) throw host::BadInput("it refers to more than 2,000 files");
    return place->second == 0 ? "#" : fmt::format("#/{}/{}", kFiles, place->second - 1);
  }

  void redirect(Json& value, const fs::path& file) {
    if (value.is_primitive()) return;
    for (Json& child : value) redirect(child, file);
    if (!member(value, "$ref").is_string()) return;
    std::string target = text_in(value, "$ref");
    for (std::size_t at = 0; (at = target.find('+', at)) != target.npos;)
      target.replace(at, 1, "%2B");
    target = conversation::form_decoded(target);
    const std::size_t mark = std::min(target.find('#'), target.size());
    // Only a reference that the draft needs is refused.
    if (target.substr(0, mark).contains("://")) return;
    const fs::path other = mark == 0 ? file : file.parent_path() / target.substr(0, mark);
    if (std::error_code ignored; fs::is_regular_file(other, ignored))
      value["$ref"] = pointer_to(other) + target.substr(std::min(mark + 1, target.size()));
  }

  std::deque<fs::path> paths;
  std::map<fs::path, std::size_t> numbers;
};

}  // namespace

void include_references(Json& document, const fs::path& file,
                        const std::function<Json(const std::string& file)>& read) {
  Files files;
  files.pointer_to(file), files.redirect(document, file);
  Json included = Json::array();
  for (std::size_t i = 1; i < files.paths.size(); ++i) try {
      files.redirect(included.emplace_back(read(files.paths[i].string())), files.paths[i]);
    } catch (const host::BadInput& error) {
      throw host::BadInput(files.paths[i].string() + ": " + error.what());
    }
  document[kFiles] = std::move(included);
}

}  // namespace seedbed::cli::drafts
