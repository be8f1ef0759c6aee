#include "sim/programs/servers/spec/service_forms.h"

#include <algorithm>

#include "sim/programs/servers/spec/container_forms.h"
#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/folders.h"

namespace seedbed::servers {

namespace {

struct DependencyDraft {
  Dependency::Condition condition = Dependency::Condition::kStarted;
};
template <class F>
void fields(F& f, DependencyDraft& draft) {
  f("condition", draft.condition, "what must hold", kConditionForm, Need::kRequired);
}

struct HealthTestForm {
  bool is_in_image = false;
  void read_words(const Cursor& at, CommandLine& out) const {
    if (!is_in_image) return WordsForm{}.read(at, out);
    std::vector<std::string> words = {"/bin/sh", "-c", at.node().text};
    if (!at.node().is_scalar()) ImageCommandForm{}.read(at, words = {});
    out = keep_command(std::move(words));
  }
  void read(const Cursor& at, CommandLine& out) const {
    const YamlNode& node = at.node();
    const std::string kind = node.is_list() && !node.children.empty() ? node.children[0].text : "";
    if (kind == "NONE") return;
    if (kind == "CMD-SHELL" && node.children.size() != 2) {
      return at.error("expected one command after CMD-SHELL");
    }
    if (kind == "CMD-SHELL") return read_words(at.item(1), out);
    read_words(at, out);
    if (kind != "CMD" || !out) return;
    if (out.words().size() == 1) return at.error("expected a command after CMD");
    out = keep_command({out.words().begin() + 1, out.words().end()});
  }
  Shape shape() const { return WordsForm{}.shape(); }
};

struct HealthCheckDraft {
  HealthCheck check;
  bool is_disabled = false;
  bool is_in_image = false;
};
template <class F>
void fields(F& f, HealthCheckDraft& draft) {
  HealthSchedule& schedule = draft.check.schedule;
  f("test", draft.check.test, "command of the check", HealthTestForm{draft.is_in_image});
  f("interval", schedule.interval,
    "time before each attempt during the boot (default: 30s with `image`, `retries` or a `start_` "
    "key, and otherwise at most 500ms)",
    DurationForm{1_ms});
  f("timeout", draft.check.timeout, "time after which an attempt is killed (default: 10s)",
    DurationForm{1_ms});
  f("disable", draft.is_disabled, "whether the service has no health check");
  f("retries", schedule.retries,
    "number of failed attempts after which the services that wait for this one do not start "
    "(default: no limit)",
    IntegerForm{0, 1'000'000});
  f("start_period", schedule.start_period,
    "time after the start in which failed attempts do not count");
  f("start_interval", schedule.start_interval,
    "time before each attempt within `start_period` (default: 5s)");
}

}  // namespace

void DependenciesForm::read(const Cursor& at, std::vector<Dependency>& out) const {
  if (!at.node().is_map()) {
    std::vector<std::string> names;
    NamesForm{}.read(at, names);
    for (std::string& name : names) out.push_back({std::move(name)});
    return;
  }
  for (const YamlNode& child : at.node().children) {
    DependencyDraft draft;
    if (child.is_map()) MapForm<DependencyDraft>{}.read(at.child(child), draft);
    else kConditionForm.read(at.child(child), draft.condition);
    out.push_back({child.key, draft.condition});
  }
}
Shape DependenciesForm::shape() const {
  Shape shape = NamesForm{}.shape();
  shape.parts.push_back({.kind = Shape::Kind::kMap, .open = true});
  return shape;
}

void ResponsesForm::read(const Cursor& at, std::vector<std::string>& out) const {
  if (!at.expect_map("a map from routes to responses")) return;
  for (const YamlNode& child : at.node().children) {
    const std::size_t space = child.key.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    if (space == 0 || space != child.key.find(" /") || space != child.key.rfind(' '))
      at.child(child).key_error("expected a route such as POST /charges/{id}");
    if (const auto text = at.child(child).scalar(R"(a text in quotes, such as '201 {"id": 1}')"))
      out.insert(out.end(), {"--route", child.key + "\t" + std::string(*text)});
  }
}

void HealthCheckForm::read(const Cursor& at, HealthCheck& out) const {
  if (!at.node().is_map()) return HealthTestForm{is_in_image}.read(at, out.test);
  HealthCheckDraft draft;
  draft.is_in_image = is_in_image;
  MapForm<HealthCheckDraft>{}.read(at, draft);
  if (draft.is_disabled) return;
  draft.check.keeps_image_test = at.node().find("test") == nullptr;
  if (draft.check.keeps_image_test && !is_in_image) at.missing("test", "command of the check");
  out = draft.check;
}
Shape HealthCheckForm::shape() const {
  return Shape::either({HealthTestForm{}.shape(), MapForm<HealthCheckDraft>{}.shape()});
}

}  // namespace seedbed::servers
