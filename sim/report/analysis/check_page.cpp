#include "sim/report/analysis/check_page.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "sim/check/history/processes.h"
#include "sim/report/evidence_json.h"
#include "sim/report/page.h"

namespace seedbed::host {

namespace {

using CheckJson = nlohmann::ordered_json;

/// Returns the operations of Jepsen's nemesis, and the crashes and restarts that a run recorded.
CheckJson nemesis_json(const history::Source& source) {
  constexpr std::size_t kMaxOperations = 5000;
  CheckJson list = CheckJson::array();
  if (source.format != "jepsen-edn" && source.format != "jepsen-json") return list;
  const auto visit = [&](const history::Value& op) {
    const history::Value *process = op.get("process"), *f = op.get("f"), *time = op.get("time");
    const bool is_fault = process != nullptr ? history::is_nemesis(*process) : is_change(op);
    if (!is_fault || f == nullptr || time == nullptr || !time->is_integer()) return;
    if (!f->is_text() || list.size() == kMaxOperations) return;
    const history::Value* value = op.get("value");
    list.push_back({{"name", f->text()},
                    {"value", value == nullptr || value->is_nil() ? "" : to_text(*value, 60)},
                    {"at_s", static_cast<double>(time->integer()) / 1e9}});
  };
  try {
    history::for_each_operation(source, nullptr, visit, [&] { list.clear(); });
  } catch (const history::BadHistory&) {
    list.clear();  // A file of several cases has no operations at its top level.
  }
  return list;
}

}  // namespace

std::string check_page(const CheckPage& about) {
  const std::string_view text = about.source.text;
  const std::string evidence = evidence_json(about.report.evidence, [&](std::uint64_t offset) {
    return Origin{"", offset <= text.size() ? history::place_of(text, offset).line : 0};
  });
  const bool failed = about.report.verdict == Verdict::kFail;
  const CheckJson data{{"name", about.name},
                       {"result", CheckJson::parse(about.json)},
                       {"evidence", CheckJson::parse(evidence)},
                       {"nemesis", failed ? nemesis_json(about.source) : CheckJson::array()}};
  return page(fmt::format("{}: {}", about.name, name_of(about.report.verdict)), "check.js",
              data.dump(-1, ' ', false, CheckJson::error_handler_t::replace), {"pictures.css"});
}

}  // namespace seedbed::host
