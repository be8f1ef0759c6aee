#include "tests/fuzz/parser_inputs.h"

#include <algorithm>
#include <sstream>
#include <stdexcept>
#include <string>

#include "sim/base/text_encoding.h"
#include "sim/host/errors.h"
#include "sim/host/input/unpack.h"
#include "sim/lib/schema/encoding.h"
#include "sim/programs/maelstrom/options.h"
#include "sim/programs/servers/conversation/script.h"
#include "sim/programs/servers/conversation/secret_values.h"
#include "sim/programs/servers/traffic/traffic.h"
#include "sim/scenario/files/graphml.h"
#include "sim/scenario/files/latency_matrix.h"
#include "sim/scenario/files/samples.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::fuzz {

namespace {

void require(bool holds, const char* promise) {
  if (!holds) throw std::logic_error(promise);
}

/// Decodes the bytes as read_data_file() does. `parse` returns whether it got a result.
template <class Parse>
bool try_data_file(std::string_view bytes, Parse parse) {
  DecodedText decoded = decode_text(std::string(bytes));
  if (!decoded.error.empty()) return false;
  Errors errors({"fuzz.yaml"});
  ReadContext context{errors, ""};
  const YamlNode node;
  const bool accepted = parse(Cursor(node, context), DataFile{"data", std::move(decoded.text)});
  require(accepted == errors.none(), "there is a result or an error, not both");
  for (const ScenarioError& error : errors.take()) {
    require(!error.message.empty(), "an error has a message");
    require(error.line >= 1 && error.column >= 1, "an error has a place");
    require(!error.text().contains('\n'), "an error is one line");
  }
  return accepted;
}

/// A field of every type and kind. The later version adds one, drops one and widens one.
schema::Schema fuzzed_schema(bool later) {
  using schema::Type;
  return {{{.name = "id", .number = 1, .type = later ? Type::kInt64 : Type::kInt32},
           {.name = "ok", .number = 2, .type = Type::kBoolean, .default_value = false},
           {.name = "price", .number = 3, .type = Type::kDouble, .optional = true},
           {.name = "note", .number = 4, .type = Type::kString, .optional = true},
           {.name = "items", .number = 5, .list = true, .default_value = schema::List{}},
           {.name = later ? "blob" : "tag",
            .number = later ? 7U : 6U,
            .type = Type::kBytes,
            .optional = true}}};
}

}  // namespace

bool try_samples(std::string_view bytes) {
  return try_data_file(bytes, [](const Cursor& at, const DataFile& file) {
    const Samples samples = parse_samples(at, file);
    for (const Duration value : samples.values)
      require(value >= Duration{}, "no sample is negative");
    return !samples.values.empty();
  });
}

bool try_matrix(std::string_view bytes) {
  return try_data_file(bytes, [](const Cursor& at, const DataFile& file) {
    const auto matrix = parse_latency_matrix(at, file, /*seconds=*/file.text.size() % 4 == 0);
    if (!matrix) return false;
    const std::size_t regions = matrix->names.size();
    require(matrix->values.size() == regions * regions, "a matrix is square");
    for (const auto& value : matrix->values) {
      require(!value || *value >= Duration{}, "no latency is negative");
    }
    return true;
  });
}

bool try_graphml(std::string_view bytes) {
  return try_data_file(bytes, [](const Cursor& at, const DataFile& file) {
    const auto graph = parse_graphml(at, file);
    if (!graph) return false;
    require(graph->nodes > 0, "a graph has nodes");
    require(!graph->note.contains('\n'), "a note is one line");
    for (const auto& [from, to] : graph->edges) {
      require(from && to && std::max(from.value, to.value) <= graph->nodes, "edges join nodes");
    }
    return true;
  });
}

bool try_gzip(std::string_view bytes) {
  const auto accepts = [](std::string_view file) {
    try {
      return host::unpacked(file).has_value();
    } catch (const host::BadInput&) {
      return false;
    }
  };
  if (!accepts(bytes)) return false;
  require(!accepts(std::string(bytes) + "more"), "bytes after the last member are refused");
  return true;
}

bool try_schema(std::string_view bytes) {
  using schema::Format;
  static const schema::Schema kVersions[] = {fuzzed_schema(false), fuzzed_schema(true)};
  bool accepted = false;
  for (const Format format : {Format::kJson, Format::kProtobuf, Format::kAvro}) {
    for (const schema::Schema& reader : kVersions) {
      const schema::Decoded read =
          decode(bytes, {.reader = reader, .writer = kVersions[0]}, format);
      if (!read.error.empty()) continue;
      accepted = true;
      require(check(read.record, reader).why_not.empty(), "a record fits the reader's schema");
      const schema::Decoded again = decode(encode(read.record, reader, format), reader, format);
      require(again.error.empty() && again.record == read.record, "a round trip changes nothing");
    }
  }
  return accepted;
}

bool try_maelstrom(std::string_view bytes) {
  maelstrom::MaelstromOptions o{.command = {"node", ""}};
  std::istringstream lines{std::string(bytes)};
  for (std::string* value :
       {&o.workload, &o.concurrency, &o.rate, &o.nemesis, &o.nemesis_interval, &o.topology,
        &o.latency_dist, &o.availability, &o.consistency_models}) {
    std::getline(lines, *value);
  }
  std::getline(lines, o.command[1], '\0');
  // Other bytes may be invalid UTF-8, which a scenario cannot hold.
  std::erase_if(o.command[1], [](unsigned char c) { return c >= 0x80; });
  std::string text;
  try {
    text = maelstrom::maelstrom_scenario(o);
  } catch (const host::BadInput& refused) {
    require(std::string_view(refused.what()).starts_with("--"), "a refusal names the option");
    return false;
  }
  Errors errors({"fuzz.yaml"});
  const std::optional<YamlNode> root = parse_yaml(text, 0, "", errors);
  require(root && errors.none(), "the scenario is valid YAML");
  const auto& words = root->find("with")->find("command")->children;
  require(words.size() == 2 && words[1].text == o.command[1], "an argument is unchanged");
  return true;
}

bool try_traffic(std::string_view bytes) {
  traffic::Traffic seen;
  ip::Segment segment;
  segment.kind = ip::Segment::Kind::kAccept;
  for (std::size_t at = 0; at < bytes.size() + 2; at += segment.bytes.size() + 2) {
    if (at == 0) seen.on_departure(segment, {1}, {2}, {});
    segment.kind = ip::Segment::Kind::kData, segment.from_opener ^= true, ++segment.number;
    segment.bytes = bytes.substr(at, bytes.find("~~", at) - at);
    seen.on_departure(segment, {1}, {2}, {});
    seen.on_arrival(segment, {});
  }
  for (const traffic::Exchange& exchange : seen.exchanges()) {
    require(std::max(exchange.request.size(), exchange.response.size()) <= traffic::kLongestText,
            "the texts are bounded");
    require(!traffic::masked_text(exchange.request).contains('\n'),
            "a request is shown as one line");
  }
  return !seen.exchanges().empty() && seen.undecoded.empty();
}

bool try_requests(std::string_view bytes) try {
  conversation::Script script;
  script.read_file = [](const std::string& name) { return name; };
  script.stage = conversation::Stage::kLogin;
  if (mark_of_format(bytes, script) != conversation::Mark::kNone)
    read_requests(bytes, conversation::Format::kUnknown, script);
  else read_plain_request(std::string(bytes), script);
  require(secrets_sent_by(script).masked(bytes).size() <= bytes.size(),
          "a mask is shorter than its secret");
  const std::vector<std::string> words = conversation::to_words(script.requests);
  require(conversation::to_words(conversation::from_words(words)) == words,
          "the client gets the same requests");
  return true;
} catch (const conversation::Refusal&) {
  return false;
}

}  // namespace seedbed::fuzz
