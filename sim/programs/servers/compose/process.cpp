// The keys of a service that describe its process: command, environment and health check.
#include <fmt/format.h>

#include <algorithm>

#include "sim/programs/servers/compose/translation.h"

namespace seedbed::compose {

namespace {

char unescaped(char c) { return c == 't' ? '\t' : c == 'n' ? '\n' : c; }

/// Splits at blanks, with a shell's quotes and backslashes, but without its other syntax.
std::vector<std::string> words_in(const Cursor& at, std::string_view text) {
  std::vector<std::string> words;
  bool is_in_word = false;
  char quote = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (quote == 0 && std::string_view(" \t\r\n").contains(c)) {
      is_in_word = false;
      continue;
    }
    if (!std::exchange(is_in_word, true)) words.emplace_back();
    if (quote == 0 && std::string_view(";&|<>").contains(c)) {
      at.error(fmt::format("no shell runs this command, so '{}' would cut it short; use sh -c", c));
      return words;
    }
    if (c == '\\' && quote != '\'' && i + 1 < text.size()) words.back() += unescaped(text[++i]);
    else if (c == quote) quote = 0;
    else if (quote == 0 && (c == '\'' || c == '"')) quote = c;
    else words.back() += c;
  }
  if (quote != 0) at.error("the command has an unterminated quote");
  return words;
}

std::vector<std::string> texts_of(const Cursor& map, std::string_view key) {
  std::vector<std::string> texts;
  for (const Cursor& item : items_of(map, key)) texts.push_back(text_of(item));
  return texts;
}

void add_env_files(const Cursor& service, Translation& t, const Variables& own,
                   Variables& variables) {
  for (const Cursor& item : items_of(service, "env_file")) {
    const bool is_long = item.node().is_map();
    if (is_long) allow_only(item, {"path", "required", "format"});
    const std::string path = is_long ? text_of(item, "path") : text_of(item);
    const std::string format = text_of(item, "format");
    if (!format.empty() && format != "raw") item.nearest("format").error("expected `raw`");
    const bool exists =
        t.add_env_file(t.host_path(path), format == "raw", variables, item.errors(), own);
    if (!exists && flag_of(item, "required", true)) item.error(in_quotes(path) + ": no such file");
  }
}

/// Whether YAML reads this as a date, or as a number in another spelling than its shortest.
bool is_respelled(std::string_view text) {
  const auto has_only = [](std::string_view part, std::string_view characters) {
    return !part.empty() && part.find_first_not_of(characters) == part.npos;
  };
  const std::string_view date = text.substr(0, 10);
  if (date.find('-') == 4 && date.rfind('-') == 7 && has_only(date, "0123456789-")) {
    return text.size() == 10 || text.find(':') == 13;
  }
  const std::string_view number = text.substr(text.starts_with('-') || text.starts_with('+'));
  if (number.starts_with("0x")) return has_only(number.substr(2), "0123456789abcdefABCDEF_");
  if (number.starts_with("0o")) return has_only(number.substr(2), "01234567_");
  const std::string_view digits = number.substr(0, number.find_first_of("eE"));
  const auto points = std::ranges::count(digits, '.');
  if (!has_only(digits, "0123456789_.") || has_only(digits, "_.") || points > 1) return false;
  if (digits != number) return has_only(number.substr(digits.size() + 1), "0123456789+-");
  const bool has_padding = (digits.size() > 1 && digits[0] == '0' && digits[1] != '.') ||
                           (points == 1 && (digits.ends_with('0') || digits.ends_with('.')));
  return has_padding || text[0] == '+' || digits[0] == '.' || digits.contains('_') ||
         digits.size() > 19;
}

/// Compose gives an unquoted value its YAML type and prints it again, so that 1.10 becomes 1.1.
std::string value_of_variable(const Cursor& at) {
  std::string text = text_of(at);
  if (at.node().quoted) return text;
  if (text == "True" || text == "TRUE") return "true";
  if (text == "False" || text == "FALSE") return "false";
  if (is_respelled(text)) at.error("Compose would respell this number or date; put it in quotes");
  return text;
}

Variables environment_of(const Cursor& service, Translation& t) {
  Variables own;
  std::vector<std::string> removed;
  // A name without a value takes that of the shell, or is removed.
  const auto add = [&](const std::string& name, std::optional<std::string> value) {
    if (name.empty() || name.contains('=')) {
      service.nearest("environment").error("expected a name without '=', got " + in_quotes(name));
    }
    if (!value) value = t.variable(name);
    if (value) own.define(name, *value);
    else own.remove(name), removed.push_back(name);
  };
  const std::optional<Cursor> at = find(service, "environment");
  if (at && at->node().is_list()) {
    for (const std::string& line : texts_of(service, "environment")) {
      const std::size_t equals = line.find('=');
      add(line.substr(0, equals),
          equals == line.npos ? std::nullopt : std::optional(line.substr(equals + 1)));
    }
  } else if (at) {
    for (const Cursor& entry : entries_of(*at)) {
      const bool is_null = entry.node().kind == YamlNode::Kind::kNull;
      add(entry.node().key, is_null ? std::nullopt : std::optional(value_of_variable(entry)));
    }
  }
  Variables variables;
  add_env_files(service, t, own, variables);
  for (const std::string& name : removed) variables.remove(name);
  for (const auto& [name, value] : own.entries()) variables.define(name, value);
  return variables;
}

void translate_health_check(const Cursor& at, Translation& t, servers::ServiceDraft& draft) {
  allow_only(
      at, {"test", "interval", "timeout", "retries", "start_period", "start_interval", "disable"});
  std::vector<std::string> test = texts_of(at, "test");
  if (flag_of(at, "disable")) test = {"NONE"};
  else if (at.nearest("test").node().is_scalar()) test.insert(test.begin(), "CMD-SHELL");
  servers::HealthCheck& check = draft.service.health_check;
  const auto time_of = [&](std::string_view key) {
    const std::optional<Cursor> given = find(at, key);
    return given ? duration_of(*given) : Duration{};
  };
  check.timeout = time_of("timeout");
  if (check.timeout == Duration{}) check.timeout = 30_s;
  check.schedule = {time_of("interval"), time_of("start_period"), time_of("start_interval")};
  if (const auto retries = find(at, "retries")) {
    const std::optional<int> count = number_in(text_of(*retries));
    if (!count) retries->error("expected a number of attempts");
    check.schedule.retries = static_cast<std::uint32_t>(count.value_or(0));
  }
  check.keeps_image_test = test.empty();
  draft.given("healthcheck", at);
  if (check.keeps_image_test) return;
  if (check.schedule.retries == 0) check.schedule.retries = servers::HealthSchedule::kUsualRetries;
  const bool is_valid = test[0] == "NONE" || (test[0] == "CMD" && test.size() > 1) ||
                        (test[0] == "CMD-SHELL" && test.size() > 1);
  if (!is_valid) at.nearest("test").error("expected NONE, or CMD or CMD-SHELL and a command");
  if (!is_valid || test[0] == "NONE") test.resize(1);
  // Docker passes further words to the shell as its arguments.
  if (test[0] == "CMD-SHELL") test.insert(test.begin() + 1, {"/bin/sh", "-c"});
  if (test.size() > 1) check.test = keep_command({test.begin() + 1, test.end()});
  t.project.notes.insert("A health check runs after each start and at the end, until it passes.");
}

}  // namespace

void translate_process(const Cursor& service, Translation& t, servers::ServiceDraft& draft) {
  for (const auto& [key, words] : {std::pair{"entrypoint", &draft.container.entrypoint},
                                   std::pair{"command", &draft.container.command}}) {
    const std::optional<Cursor> at = find(service, key);
    if (!at) continue;
    *words = at->node().is_scalar() ? words_in(*at, at->node().text) : texts_of(service, key);
    draft.given(key, *at);
  }
  draft.service.env = environment_of(service, t).text_map();
  draft.container.user = text_of(service, "user");
  if (const std::string folder = text_of(service, "working_dir"); !folder.empty()) {
    if (!folder.starts_with('/')) service.nearest("working_dir").error("expected an absolute path");
    draft.service.workdir = keep_command({folder});
  }
  if (const auto at = find(service, "healthcheck")) translate_health_check(*at, t, draft);
  if (const auto at = find(service, "stop_signal")) {
    const servers::StopSignal* const signal = servers::find_stop_signal(text_of(*at));
    if (signal != nullptr) draft.service.stop_signal = signal->number;
    else at->error("this signal is not supported");
    draft.given("stop_signal", *at);
  }
  if (const auto at = find(service, "stop_grace_period")) {
    draft.service.stop_grace_period = duration_of(*at);
  }
}

}  // namespace seedbed::compose
