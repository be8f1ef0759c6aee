// Builds an HTML report as one self-contained file that makes no network requests. It embeds the
// data as JSON, and the modules of tools/report that render it.
//
//   write_file("run.html", page("chaos, seed 7", "run.js", R"({"nodes": ["n1"]})"));
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

namespace seedbed::host {

/// `module` is the entry point; it reads the JSON from the element `data`. `sheets` are further
/// style sheets.
std::string page(std::string_view title, std::string_view module, std::string_view json,
                 std::initializer_list<std::string_view> sheets = {});

}  // namespace seedbed::host
