#include "sim/report/page.h"

#include <algorithm>
#include <map>
#include <set>
#include <stdexcept>

#include "sim/report/files.h"

namespace seedbed::host {

namespace {

std::string_view file(std::string_view path) {
  for (const PageFile& f : page_files()) {
    if (f.path == path) return f.text;
  }
  throw std::logic_error("missing file in tools/report: " + std::string(path));
}

/// Escapes an element's text, or JSON in a script element, so that it cannot close the element.
std::string escaped(std::string_view text, std::string_view less_than) {
  std::string out;
  for (const char c : text) {
    if (c == '<') {
      out += less_than;
    } else if (c == '&' && less_than == "&lt;") {
      out += "&amp;";
    } else {
      out += c;
    }
  }
  return out;
}

/// Bundles modules into one script. Imports precede their importer, and all share one scope.
/// It omits indentation and lines of comments.
class Script {
 public:
  void add(std::string_view module) {
    if (!added_.emplace(module).second) return;
    std::string own;
    std::string import;  // The current import statement, which may span lines.
    for (std::string_view rest = file(module); !rest.empty();) {
      const std::size_t end = std::min(rest.find('\n'), rest.size() - 1) + 1;
      std::string_view line = rest.substr(0, end);
      rest.remove_prefix(end);
      line.remove_prefix(line.find_first_not_of(' '));
      if (line.starts_with("//") || line.starts_with("/*") || line.starts_with('*')) continue;
      if (!import.empty() || line.starts_with("import ")) {
        import += line;
        if (!line.ends_with(";\n")) continue;
        const std::size_t path = import.find("\"./") + 3;
        add(import.substr(path, import.find('"', path) - path));
        import.clear();
      } else {
        own += line.substr(line.starts_with("export ") ? 7 : 0);
      }
    }
    text_ += own;
  }
  const std::string& text() const { return text_; }

 private:
  std::set<std::string, std::less<>> added_;
  std::string text_;
};

}  // namespace

std::string page(std::string_view title, std::string_view module, std::string_view json,
                 std::initializer_list<std::string_view> sheets) {
  Script script;
  script.add(module);
  std::string style = std::string(file("uplot/uPlot.min.css")) + std::string(file("style.css"));
  for (const std::string_view sheet : sheets) style += file(sheet);
  const std::map<std::string_view, std::string> parts = {
      {"title", escaped(title, "&lt;")},
      {"style", style},
      {"licence", std::string(file("uplot/LICENSE"))},
      {"library", std::string(file("uplot/uPlot.iife.min.js"))},
      {"data", escaped(json, "\\u003c")},
      {"script", script.text()}};
  std::string html;
  for (std::string_view rest = file("page.html"); !rest.empty();) {  // "... {{title}} ..."
    const std::size_t begin = std::min(rest.find("{{"), rest.size());
    html += rest.substr(0, begin);
    rest.remove_prefix(begin);
    if (rest.empty()) break;
    const std::size_t end = rest.find("}}");
    html += parts.at(rest.substr(2, end - 2));
    rest.remove_prefix(end + 2);
  }
  return html;
}

}  // namespace seedbed::host
