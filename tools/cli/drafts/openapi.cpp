// Pairs each operation that creates something with one that reads it back.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <optional>

#include "sim/base/ascii.h"
#include "sim/host/errors.h"
#include "sim/programs/servers/conversation/script.h"
#include "tools/cli/drafts/schemas.h"

namespace seedbed::cli::drafts {

namespace {

std::string bare_text(const Json& value) {
  const std::string text = text_of(value.is_array() && !value.empty() ? value[0] : value);
  return text.substr(text.starts_with(kBare) ? kBare.size() : 0);
}

/// Returns the media type that suits a test best, and its schema.
std::pair<std::string, Json> content_of(const Json& holder) {
  for (const char* wanted : {"json", "urlencoded", "form-data", ""}) {
    for (const auto& [type, content] : member(holder, "content").items()) {
      if (type.contains(wanted)) return {type, member(content, "schema")};
    }
  }
  return {holder.contains("schema") ? "application/json" : "", member(holder, "schema")};
}

struct Operation {
  Operation(const Document& document, std::string verb, std::string where, const Json& item)
      : method(std::move(verb)), path(std::move(where)), source(item[in_lower_case(method)]) {
    std::tie(media_type, body) = content_of(resolved(document, member(source, "requestBody")));
    for (const Json* holder : {&item, &std::as_const(source)}) {
      for (const Json& given : member(*holder, "parameters"))
        add_parameter(resolved(document, given));
    }
    for (const auto& [status, given] : member(source, "responses").items()) {
      if (status.starts_with('2') && response.is_null()) response = resolved(document, given);
    }
    result = content_of(response).second;
    for (std::size_t at = 0; (at = path.find('{', at)) != path.npos; ++at)
      variables.push_back(path.substr(at + 1, path.find('}', at) - at - 1));
    shape = filled(std::vector<std::string>(variables.size(), "*"));
    if (shape.ends_with('/')) shape.pop_back();
  }

  /// In version 2, a parameter is its own schema, and the body is a parameter too.
  void add_parameter(const Json& parameter) {
    const std::string name = text_in(parameter, "name"), place = text_in(parameter, "in");
    if (place == "body") return void(std::tie(media_type, body) = content_of(parameter));
    Json schema = parameter.value("schema", parameter);
    if (parameter.contains("example")) schema["example"] = parameter["example"];
    const bool is_required = member(parameter, "required") == true;
    if (place != "formData") {
      if (is_required || place == "path") parameters[place][name] = schema;
      return;
    }
    media_type = !text_in(source, "consumes").contains("form-data") ? "urlencoded" : "form-data";
    body["properties"][name] = schema;
    if (is_required) body["required"].push_back(name);
  }

  std::string filled(const std::vector<std::string>& values) const {
    std::string text;
    std::size_t at = 0;
    for (std::size_t i = 0; i < variables.size() && at < path.size(); ++i) {
      const std::size_t brace = path.find('{', at);
      text += path.substr(at, brace - at) + values.at(i);
      at = std::min(path.find('}', brace), path.size() - 1) + 1;
    }
    return text + path.substr(at);
  }
  std::string name() const { return method + " " + path; }

  std::string method, path, shape, media_type;  // The shape has * for each variable.
  Json source, body, response, result, parameters;
  std::vector<std::string> variables;
};

// NOLINTNEXTLINE(bugprone-exception-escape): an empty JSON value allocates nothing.
struct Pair {
  const Operation *writer = nullptr, *reader = nullptr;
  const Pair* parent = nullptr;     // It creates what the writer's path names.
  std::vector<std::string> values;  // Of the variables in the paths.
  Entry write, read;
  std::set<std::string> unfilled;
  std::ptrdiff_t doubts = 0, importance = 0;
};

class Pairing {
 public:
  explicit Pairing(const Document& document) : document_(document) {
    for (const auto& [path, given] : document.json["paths"].items()) {
      const Json item = resolved(document, given);
      for (const char* method : {"GET", "POST", "PUT"}) {
        const Json& operation = member(item, in_lower_case(method));
        if (!operation.is_object() || member(operation, "deprecated") == true) continue;
        (method[0] == 'G' ? readers_ : writers_).emplace_back(document, method, path, item);
      }
    }
    if (readers_.size() + writers_.size() > kMostOperations)
      throw host::BadInput(
          "it has more than 3,000 operations; keep the paths that you want to test");
    std::ranges::stable_sort(
        writers_, {}, [](const Operation& o) { return std::pair(o.variables.size(), o.method); });
    pairs.reserve(writers_.size());  // They point to their parents.
    for (const Operation& writer : writers_) {
      if (!add_pair(writer)) unpaired.push_back(writer.name());
    }
  }

  std::vector<Pair> pairs;
  std::vector<std::string> unpaired;

 private:
  static constexpr std::size_t kMostOperations = 3'000;

  static const Json& link_between(const Operation& writer, const Operation& reader) {
    for (const Json& link : member(writer.response, "links")) {
      if (link.contains("operationId") &&
          link["operationId"] == member(reader.source, "operationId"))
        return link;
    }
    return member({}, "");
  }

  /// A lower number is a likelier match. The last is a list, which may have pages.
  static std::optional<int> distance(const Operation& writer, const Operation& reader) {
    const bool is_item = reader.shape.ends_with('*');
    if (!link_between(writer, reader).is_null() || (is_item && reader.shape == writer.shape))
      return 0;
    if (writer.method == "PUT") return std::nullopt;
    if (reader.shape == writer.shape + "/*" ||
        (writer.shape.ends_with('s') &&
         reader.shape == writer.shape.substr(0, writer.shape.size() - 1) + "/*"))
      return 0;
    if (is_item && writer.result.contains("$ref") && writer.result == reader.result) return 1;
    return reader.shape == writer.shape ? std::optional(4) : std::nullopt;
  }

  const Pair* creator_of(const std::string& shape) const {
    const Pair* best = nullptr;
    for (const Pair& other : pairs) {
      if (other.reader->shape == shape && (best == nullptr || other.doubts < best->doubts))
        best = &other;
    }
    return best;
  }

  bool add_pair(const Operation& writer) {
    Pair pair;
    for (const Operation& reader : readers_) {
      const std::optional<int> doubts = distance(writer, reader);
      if (doubts && (pair.reader == nullptr || *doubts < pair.doubts))
        pair.reader = &reader, pair.doubts = *doubts;
    }
    if (pair.reader == nullptr) return false;
    pair.writer = &writer;
    const bool names_it = writer.shape.ends_with('*') && writer.shape == pair.reader->shape;
    if (names_it && creator_of(writer.shape) != nullptr) return false;  // It only updates.
    Sample sample(document_);
    if (!draft_write(pair, sample, names_it)) return false;
    draft_read(pair, sample);
    pair.unfilled = sample.unfilled;
    pair.doubts += 20 * std::ssize(pair.unfilled) + std::ssize(sample.invented) +
                   (writer.path.starts_with("/admin") ? 3 : 0) +
                   (pair.parent ? pair.parent->doubts : 0);
    pair.importance = std::ranges::count_if(
        readers_, [&](const Operation& o) { return o.shape.starts_with(pair.reader->shape); });
    pairs.push_back(std::move(pair));
    return true;
  }

  static Entry entry_for(const Operation& operation, const Pair& pair, Sample& sample) {
    Entry entry = {operation.method, operation.filled(pair.values)};
    for (const auto& [place, fields] :
         {std::pair{"query", &entry.query}, {"header", &entry.headers}}) {
      for (const auto& [name, schema] : member(operation.parameters, place).items())
        fields->emplace_back(name, bare_text(sample.value(schema, name)));
    }
    return entry;
  }

  bool draft_write(Pair& pair, Sample& sample, bool names_it) const {
    const Operation& writer = *pair.writer;
    for (std::size_t end = writer.shape.size(); pair.parent == nullptr && end-- > 0;) {
      if (writer.shape[end] == '*') pair.parent = creator_of(writer.shape.substr(0, end + 1));
    }
    if (pair.parent != nullptr) pair.values = pair.parent->values;
    while (pair.values.size() < writer.variables.size()) {
      const std::string& name = writer.variables[pair.values.size()];
      const Json own = identifier_for(
          resolved(document_, member(member(writer.parameters, "path"), name)), name);
      const bool is_own = names_it && &name == &writer.variables.back() && !own.is_null();
      pair.values.push_back(is_own ? bare_text(own) : "{{" + variable_name(name) + "}}");
      if (!is_own) sample.unfilled.insert(name);
    }
    Entry& entry = pair.write = entry_for(writer, pair, sample);
    const auto is = [&](const char* type) { return writer.media_type.contains(type); };
    entry.is_multipart = is("form-data");
    if (is("json") || is("*/*")) {
      entry.json =
          names_it && !writer.body.is_null()
              ? sample.value(writer.body, "the body")
              : sample.body(writer.body.is_null() ? Json{{"type", "object"}} : writer.body);
    } else if (is("urlencoded") || is("form-data")) {
      for (const Json body = sample.body(writer.body); const auto& [name, value] : body.items())
        entry.form.emplace_back(name, bare_text(value));
    } else if (!writer.media_type.empty()) {
      entry.raw_body = kTextWithIdentifier, sample.carrier = "the body";
    }
    if (is("+json") || !entry.raw_body.empty())
      entry.headers.emplace_back("Content-Type", writer.media_type);
    entry.guesses.push_back(fmt::format("{} creates something, and {} can hold the identifier.",
                                        writer.name(),
                                        names_it ? writer.variables.back() : sample.carrier));
    if (!sample.invented.empty())
      entry.guesses.push_back(
          fmt::format("These values are made up: {}.", fmt::join(sample.invented, ", ")));
    return names_it || !sample.carrier.empty();
  }

  /// Returns the JSON pointer of a variable's value in the writer's response, or "".
  std::string pointer_to(const std::string& name, const Json& schema, int depth = 0) const {
    const Json properties = member(resolved(document_, schema), "properties");
    const auto plain = [](const std::string& text) {
      std::string lower = in_lower_case(text);
      return std::erase(lower, '_'), lower;
    };
    const std::string wanted = plain(name);
    for (const auto& [key, property] : properties.items()) {
      if (plain(key) != wanted) continue;
      const Json inner = member(resolved(document_, property), "properties");
      for (const char* label : {"login", "slug", "name", "id"}) {
        if (inner.contains(label)) return "/" + key + "/" + label;
      }
      return "/" + key;
    }
    for (const auto& [key, property] : properties.items()) {
      if ((key.size() > 1 && wanted.ends_with(plain(key)) &&
           !(plain(key) == "id" && wanted.ends_with("uid") && properties.contains("uid"))) ||
          (wanted == "index" && key == "number"))
        return "/" + key;
    }
    for (const auto& [key, property] : properties.items()) {
      if (depth > 0 || properties.size() > 3) break;  // It is no envelope.
      if (std::string inner = pointer_to(name, property, 1); !inner.empty())
        return inner.insert(0, "/" + key);
    }
    return "";
  }

  void draft_read(Pair& pair, Sample& sample) {
    const Operation &writer = *pair.writer, &reader = *pair.reader;
    pair.values.resize(static_cast<std::size_t>(std::count(
        reader.shape.begin(), std::ranges::mismatch(reader.shape, writer.shape).in1, '*')));
    while (pair.values.size() < reader.variables.size()) {
      const std::string &name = reader.variables[pair.values.size()], lower = in_lower_case(name);
      const std::string linked = text_in(member(link_between(writer, reader), "parameters"), name);
      std::string pointer = linked.starts_with("$response.body#")
                                ? linked.substr(linked.find('#') + 1)
                                : pointer_to(name, writer.result);
      const bool is_carrier = pointer.empty()
                                  ? lower.ends_with(sample.carrier) || !lower.ends_with("id")
                                  : pointer == "/" + sample.carrier;
      if (is_carrier && !sample.carried.is_null() && &name == &reader.variables.back()) {
        pair.values.push_back(bare_text(sample.carried));
        continue;
      }
      std::string variable =
          variable_name(writer.shape.substr(writer.shape.rfind('/') + 1) + "_" + name);
      if (const int uses = ++uses_[variable]; uses > 1) variable += std::to_string(uses);
      const bool has_location =
          pointer.empty() && member(writer.response, "headers").contains("Location");
      if (pointer.empty()) pointer = "/id", ++pair.doubts;
      pair.write.captures[variable] =
          has_location ? R"re(header "Location" regex "([^/]+)/?$")re" : json_query(pointer);
      if (linked.empty())
        pair.write.guesses.push_back(
            fmt::format("The capture {} yields the {} of the new resource.", variable, name));
      pair.values.push_back("{{" + variable + "}}");
    }
    pair.read = entry_for(reader, pair, sample);
    pair.read.guesses = {fmt::format("{} shows what {} has created{}.", reader.name(),
                                     writer.name(),
                                     reader.shape.ends_with('*') ? "" : ", all on one page")};
  }

  const Document& document_;
  std::vector<Operation> readers_, writers_;
  std::map<std::string, int> uses_;
};

void add_credentials(const Json& document, const Operation& operation, Entry& entry, Draft& draft) {
  const Json& options =
      member(operation.source.contains("security") ? operation.source : document, "security");
  if (!options.is_array() || options.empty() ||
      std::ranges::any_of(options, [](const Json& o) { return o.empty(); }))
    return;
  const Json& schemes = document.contains("securityDefinitions")
                            ? document["securityDefinitions"]
                            : member(member(document, "components"), "securitySchemes");
  for (const auto& [key, scopes] : options[0].items()) {
    const Json scheme = resolved({document}, member(schemes, key));
    const std::string name = text_in(scheme, "name"), place = text_in(scheme, "in"),
                      value = "{{" + variable_name(key) + "}}";
    if (text_in(scheme, "type") == "basic" || in_lower_case(text_in(scheme, "scheme")) == "basic") {
      entry.has_user = true;
      draft.unfilled["user"] = "the name of an existing account",
      draft.unfilled["password"] = "its password";
      continue;
    }
    draft.unfilled[variable_name(key)] =
        place.empty() ? "a bearer token" : fmt::format("the {} {}", place, name);
    if (place.empty()) entry.headers.emplace_back("Authorization", "Bearer " + value);
    else if (place == "cookie")
      entry.headers.emplace_back("Cookie", fmt::format("{}={}", name, value));
    else (place == "query" ? entry.query : entry.headers).emplace_back(name, value);
  }
}

std::string url_of(const Json& document) {
  const Json& servers = member(document, "servers");
  if (!servers.is_array() || servers.empty())
    return "http://" + text_in(document, "host") + text_in(document, "basePath");
  std::string url = text_in(servers[0], "url");
  for (const auto& [name, variable] : member(servers[0], "variables").items()) {
    if (const std::size_t at = url.find("{" + name + "}"); at != url.npos)
      url.replace(at, name.size() + 2, text_in(variable, "default"));
  }
  return url;
}

/// A round ends at its first refusal, so it gets only a few pairs that need few guesses.
std::set<const Pair*> pairs_of_round(const std::vector<Pair>& pairs) {
  constexpr std::size_t kMost = 3;
  std::vector<const Pair*> ranked;
  ranked.reserve(pairs.size());
  for (const Pair& pair : pairs) ranked.push_back(&pair);
  const auto doubt_of = [](const Pair* pair) { return pair->doubts / 2; };
  std::ranges::stable_sort(ranked, {}, [&](const Pair* p) {
    return std::tuple(doubt_of(p), -p->importance, p->parent != nullptr);
  });
  std::set<const Pair*> chosen;
  std::set<const Operation*> read;
  for (const Pair* pair : ranked) {
    if (chosen.size() >= kMost || doubt_of(pair) > doubt_of(ranked[0])) break;
    if (read.contains(pair->reader)) continue;
    for (; pair != nullptr; pair = pair->parent) chosen.insert(pair), read.insert(pair->reader);
  }
  return chosen;
}

}  // namespace

Draft draft_from_openapi(const Json& document) {
  const Document schemas = {document};
  Pairing pairing(schemas);
  if (pairing.pairs.empty())
    throw host::BadInput(
        "it has no POST or PUT whose result a GET reads back; write the requests yourself, or "
        "record a HAR file");
  Draft draft, unused;
  draft.url = url_of(document);
  const std::set<const Pair*> chosen = pairs_of_round(pairing.pairs);
  for (Pair& pair : pairing.pairs) {
    const bool is_chosen = chosen.contains(&pair);
    Draft& owner = is_chosen ? draft : unused;
    add_credentials(document, *pair.writer, pair.write, owner);
    add_credentials(document, *pair.reader, pair.read, owner);
    for (const std::string& name : pair.unfilled) {
      owner.unfilled[variable_name(name)] = fmt::format("the {} for {}", name, pair.writer->name());
      pair.write.guesses.push_back(
          fmt::format("An earlier request must capture {}, or `variables` must define it.",
                      variable_name(name)));
    }
    (is_chosen ? draft.requests : draft.others).push_back(pair.write);
    (is_chosen ? draft.verify : draft.others).push_back(pair.read);
  }
  draft.notes.push_back(
      fmt::format("The round has {} of {} pairs of a creating and a reading request.",
                  chosen.size(), pairing.pairs.size()));
  if (!pairing.unpaired.empty())
    draft.notes.push_back(
        fmt::format("No pair was found for {} of the POST and PUT operations, such as {}.",
                    pairing.unpaired.size(), pairing.unpaired[0]));
  return draft;
}

}  // namespace seedbed::cli::drafts
