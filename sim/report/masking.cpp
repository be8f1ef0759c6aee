#include "sim/report/masking.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "sim/base/credentials.h"
#include "sim/run/scenario.h"
#include "sim/scenario/yaml/text_file.h"
#include "sim/scenario/yaml/yaml_tree.h"
#include "sim/servers/checks/run_secrets.h"
#include "sim/servers/spec/application.h"

namespace seedbed::host {

/// RFC 3986 leaves only these characters unescaped.
static std::string as_in_url(std::string_view text) {
  constexpr std::string_view kUnreserved =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~";
  std::string escaped;
  for (const char c : text) {
    if (kUnreserved.find(c) != kUnreserved.npos) escaped += c;
    else escaped += fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return escaped;
}

/// A page relies on strings such as "pass" and "unknown", even if one of them is also a password.
static bool is_keyword(std::string_view text) {
  return text.size() < 8 && text.find_first_not_of("abcdefghijklmnopqrstuvwxyz") == text.npos;
}

void Masker::learn(std::string_view source) {
  constexpr std::size_t kShortest = 8, kLongWord = 16, kMost = 1'000;
  for (std::string_view secret : detail::credentials_in(source)) {
    secret.remove_prefix(secret.rfind(' ') + 1);  // This drops a scheme, such as Bearer.
    const bool is_word = secret.find_first_not_of("abcdefghijklmnopqrstuvwxyz") == secret.npos;
    if (secret.size() < (is_word ? kLongWord : kShortest) || known_.size() >= kMost) continue;
    known_.emplace(secret);
    known_.emplace(as_in_url(secret));
  }
}

void Masker::learn(const Run& run) {
  learn(run.scenario());
  secrets_.add(detail::secrets_of(run));
}

void Masker::learn(const Scenario& scenario) {
  secrets_.add(detail::secrets_of(scenario));
  if (scenario.file != "-") learn(read_text_file(scenario.file, kMostBytes).text);
  for (std::size_t i = 0; i < scenario.parameters.size(); ++i)
    learn(to_text(scenario.protocol->parameters[i], scenario.parameters[i]));
  if (!scenario.application) return;
  for (const detail::ServiceSpec& service : scenario.application->services) {
    for (const auto& [name, value] : service.env.entries())
      learn(fmt::format("{}={}", name, value));
    if (service.command) learn(to_text(service.command.words()));
    if (service.container && service.container->command)
      learn(to_text(*service.container->command));
  }
}

std::string Masker::text(std::string_view text) const {
  constexpr std::string_view kPayload = " bytes \"";  // As ip::brief_text writes it.
  std::string masked;
  for (std::size_t at = 0; (at = text.find(kPayload)) != text.npos;) {
    masked += text.substr(0, at + kPayload.size() - 2);
    text.remove_prefix(std::min(text.find('"', at + kPayload.size()), text.size() - 1) + 1);
    if (text.starts_with("...")) text.remove_prefix(3);
  }
  return without_known(detail::without_credentials(secrets_.masked(masked.append(text))));
}

bool Masker::finds_any(const std::string& text) const {
  return !detail::credentials_in(text).empty() || without_known(secrets_.masked(text)) != text;
}

std::string Masker::without_known(std::string text) const {
  for (const std::string& secret : known_) {
    for (std::size_t at = 0; (at = text.find(secret, at)) != text.npos;)
      text.replace(at, secret.size(), detail::kMask);
  }
  return text;
}

std::string Masker::json(std::string_view document) const {
  using Document = nlohmann::ordered_json;
  const auto mask = [this](const auto& again, Document& value) -> void {
    if (value.is_string() && !is_keyword(value.get_ref<const std::string&>()))
      value = text(value.get_ref<const std::string&>());
    if (!value.is_structured()) return;
    for (Document& child : value) again(again, child);
  };
  Document root = Document::parse(document);
  mask(mask, root);
  return root.dump(-1, ' ', false, Document::error_handler_t::replace);
}

}  // namespace seedbed::host
