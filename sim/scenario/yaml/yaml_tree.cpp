#include "sim/scenario/yaml/yaml_tree.h"

#include <fmt/format.h>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/mark.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <map>
#include <sstream>
#include <utility>

#include "sim/base/text_encoding.h"
#include "sim/scenario/yaml/tagged_yaml.h"
#include "sim/scenario/yaml/text_guard.h"
#include "sim/scenario/yaml/yaml_messages.h"
#include "sim/scenario/yaml/yaml_slips.h"

namespace seedbed {

namespace {

/// Ends the parse: nothing sensible can be read after it.
struct Fatal {
  Place place;
  std::string path;
  std::string message;
};

struct Size {
  std::size_t nodes = 0;
  std::size_t text = 0;
  std::size_t height = 0;
};

Size measure(const YamlNode& node) {
  Size size{1, node.text.size() + node.key.size(), 0};  // keys are text, not values
  for (const YamlNode& child : node.children) {
    const Size below = measure(child);
    size.nodes += below.nodes;
    size.text += below.text;
    size.height = std::max(size.height, below.height + 1);
  }
  return size;
}

/// Follows the brackets from the '[' or '{' at `at`, and returns the place of its counterpart or of
/// the first one that is nested more than `most` levels deep. It is npos if there is neither.
std::size_t end_of_brackets(std::string_view text, std::size_t at, std::size_t most) {
  std::size_t depth = 0;
  char before = ' ';
  for (std::size_t i = at; i < text.size(); before = text[i], ++i) {
    const char c = text[i];
    const bool begins = before == ' ' || before == '\n' || before == ',' || before == ':' ||
                        before == '[' || before == '{';
    if ((c == '"' || c == '\'') && begins) {
      i = std::min(end_of_quote(text, i), text.size() - 1);
    } else if (c == '#' && (before == ' ' || before == '\n')) {
      i = std::min(text.find('\n', i), text.size() - 1);
    } else if (c == '[' || c == '{' ? ++depth > most : (c == ']' || c == '}') && --depth == 0) {
      return i;
    }
  }
  return text.npos;
}

bool is_closed(std::string_view text, std::size_t at) {
  return end_of_brackets(text, at, text.size()) != text.npos;
}

/// yaml-cpp reads all that is in brackets before it reports any of it, and keeps 60 bytes for each
/// open one. Returns where the brackets are far too deep even for a script in a string, or npos.
std::size_t place_of_abyss(std::string_view text) {
  constexpr std::size_t kFarTooDeep = 10'000;
  for (std::size_t at = 0; (at = text.find_first_of("[{", at)) != text.npos; ++at) {
    at = end_of_brackets(text, at, kFarTooDeep);
    if (at == text.npos || text[at] == '[' || text[at] == '{') return at;
  }
  return text.npos;
}

/// yaml-cpp's events in, one tree out.
class TreeBuilder final : public YAML::EventHandler {
 public:
  TreeBuilder(std::string_view text, int source, std::string path, Errors& errors, bool has_tags)
      : text_(text), source_(source), base_(std::move(path)), errors_(errors), has_tags_(has_tags) {
    for (std::size_t i = 0; i < text.size(); ++i) {
      if (text[i] == '\n') lines_.push_back(i + 1);
    }
  }

  YamlNode take() { return std::move(root_); }
  Place place_of(const YAML::Mark& mark) const {
    return {std::max(mark.line, 0) + 1, std::max(mark.column, 0) + 1, source_};
  }

  void OnDocumentStart(const YAML::Mark& mark) override {
    if (++documents_ > 1) {
      throw Fatal{place_of(mark), base_,
                  "unexpected second document, or text outside the first; a file must contain "
                  "exactly one scenario"};
    }
  }
  void OnDocumentEnd() override {}

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    if (wants_key()) throw Fatal{place_of(mark), path(), "missing key before ':'"};
    grow({1, 0, 0}, mark);
    YamlNode node;
    node.place = place_of(mark);
    finish(std::move(node), anchor);
  }

  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& value) override {
    check_quote(mark);
    YamlNode node;
    node.kind = YamlNode::Kind::kScalar;
    node.quoted = tag == "!";
    node.text = value;
    node.place = place_of(mark);
    refuse_tag(mark, tag);
    grow({wants_key() ? 0u : 1u, value.size(), 0}, mark);
    finish(with_tag(std::move(node), tag), anchor);
  }

  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    const auto known = anchors_.find(anchor);
    if (known == anchors_.end()) {
      throw Fatal{place_of(mark), path(), "an alias cannot refer to a value that contains it"};
    }
    grow(known->second.second, mark);
    finish(known->second.first, 0);
  }

  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open(YamlNode::Kind::kSequence, mark, tag, anchor);
  }
  void OnSequenceEnd() override { close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    open(YamlNode::Kind::kMap, mark, tag, anchor);
  }
  void OnMapEnd() override { close(); }

 private:
  struct Open {
    YamlNode node;
    YAML::anchor_t anchor = 0;
    std::string tag;
    std::optional<YamlNode> key;  // read, and its value is not
    std::map<std::string, Place, std::less<>> seen;
    std::vector<YamlNode> merged;  // what `<<` brings
  };

  bool wants_key() const {
    return !open_.empty() && open_.back().node.is_map() && !open_.back().key;
  }

  /// The path of what comes next.
  std::string path() const {
    std::string out = base_;
    for (const Open& o : open_) {
      if (o.node.is_list()) out = path_of_item(out, o.node.children.size());
      if (o.key) out = path_of_key(out, o.key->text);
    }
    return out;
  }

  /// Counts what is about to be added: the limits hold before memory is spent.
  void grow(Size more, const YAML::Mark& mark) {
    nodes_ += more.nodes;
    bytes_ += more.text;
    const auto fatal = [&](std::string message) {
      throw Fatal{place_of(mark), path(), std::move(message)};
    };
    if (nodes_ > kMostNodes) {
      fatal(fmt::format("more than {} values after expanding aliases", kMostNodes));
    }
    if (bytes_ > kMostText) {
      fatal(fmt::format("more than {} bytes of text after expanding aliases", kMostText));
    }
    if (open_.size() + more.height > kMostDepth) {
      fatal(fmt::format("nested more than {} levels deep", kMostDepth));
    }
  }

  bool is_kept(const std::string& tag) const {
    return has_tags_ && (tag == detail::kResetTag || tag == detail::kOverrideTag);
  }
  YamlNode with_tag(YamlNode node, const std::string& tag) const {
    if (!is_kept(tag)) return node;
    YamlNode map;
    map.kind = YamlNode::Kind::kMap, map.place = node.place;
    map.children.emplace_back(std::move(node)).key = tag;
    return map;
  }

  void refuse_tag(const YAML::Mark& mark, const std::string& tag) {
    if (tag.empty() || tag == "?" || tag == "!" || is_kept(tag)) return;
    if (has_tags_ && tag == "tag:yaml.org,2002:merge") return;
    errors_.add(place_of(mark), path(),
                "tags (!name) are not supported; write the value without a tag");
  }

  /// Where `mark` is in the text; its end where it is nowhere.
  std::size_t offset_of(const YAML::Mark& mark) const {
    const auto line = static_cast<std::size_t>(std::max(mark.line, 0));
    if (line >= lines_.size()) return text_.size();
    return lines_[line] + static_cast<std::size_t>(std::max(mark.column, 0));
  }

  /// yaml-cpp takes what is in brackets for a key, too, where the text ends within them.
  [[noreturn]] void refuse_key(YamlNode::Kind kind, const YAML::Mark& mark) {
    const bool map = kind == YamlNode::Kind::kMap;
    const std::size_t at = offset_of(mark);
    const bool open = at < text_.size() && text_[at] == (map ? '{' : '[') && !is_closed(text_, at);
    const std::string_view theirs =
        map ? "end of map flow not found" : "end of sequence flow not found";
    throw Fatal{place_of(mark), path(),
                open ? readable_yaml_message(theirs)
                     : fmt::format("expected a plain key, got a {}", map ? "map" : "list")};
  }

  /// yaml-cpp takes a quote that is still open at the end of the text for closed.
  void check_quote(const YAML::Mark& mark) {
    std::size_t at = offset_of(mark);
    while (at < text_.size() && (text_[at] == '&' || text_[at] == '!')) {
      at = text_.find_first_of(" \t\r\n", at);
      at = at == text_.npos ? at : text_.find_first_not_of(" \t\r\n", at);
    }
    if (at >= text_.size() || (text_[at] != '"' && text_[at] != '\'')) return;
    if (end_of_quote(text_, at) == text_.npos) {
      throw Fatal{place_of(mark), path(), readable_yaml_message("illegal EOF in scalar")};
    }
  }

  void open(YamlNode::Kind kind, const YAML::Mark& mark, const std::string& tag,
            YAML::anchor_t anchor) {
    if (wants_key()) refuse_key(kind, mark);
    grow({1, 0, 1}, mark);
    refuse_tag(mark, tag);
    Open o;
    o.node.kind = kind;
    o.node.place = place_of(mark);
    o.anchor = anchor;
    o.tag = tag;
    open_.push_back(std::move(o));
  }

  void close() {
    Open o = std::move(open_.back());
    open_.pop_back();
    for (YamlNode& entry : o.merged) {
      if (o.node.find(entry.key) == nullptr) o.node.children.push_back(std::move(entry));
    }
    finish(with_tag(std::move(o.node), o.tag), o.anchor);
  }

  /// The node is complete: names it where it has an anchor, and puts it where it belongs.
  void finish(YamlNode node, YAML::anchor_t anchor) {
    if (anchor != 0) anchors_[anchor] = {node, measure(node)};
    if (wants_key()) {
      if (!node.is_scalar()) throw Fatal{node.place, path(), "expected a plain key"};
      open_.back().key = std::move(node);
    } else if (open_.empty()) {
      root_ = std::move(node);
    } else if (open_.back().node.is_list()) {
      open_.back().node.children.push_back(std::move(node));
    } else {
      add_entry(open_.back(), std::move(node));
    }
  }

  void add_entry(Open& map, YamlNode node) {
    const std::string here = path();
    YamlNode key = *std::exchange(map.key, std::nullopt);
    if (node.kind == YamlNode::Kind::kNull) {
      node.place = key.place;
      if (!key.quoted && mend(map, key, node)) return;
    }
    if (key.text == "<<" && !key.quoted) return merge(map, std::move(node), here);
    node.key = std::move(key.text);
    node.key_place = key.place;
    const auto [first, fresh] = map.seen.emplace(node.key, node.key_place);
    if (!fresh) {
      errors_.add(node.key_place, here,
                  fmt::format("duplicate key; first defined at line {}, column {}",
                              first->second.line, first->second.column));
    }
    map.node.children.push_back(std::move(node));
  }

  /// In brackets YAML takes "loss: 0,5%" for two entries, and "at:5s" for a key without a value.
  /// True where the first is one again; the second is told, and read as it was meant.
  bool mend(Open& map, YamlNode& key, YamlNode& value) {
    const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
    auto& entries = map.node.children;
    if (!entries.empty() && is_digit(key.text[0])) {
      YamlNode& before = entries.back();
      if (before.is_scalar() && !before.quoted && is_digit(before.text.back())) {
        before.text += "," + key.text;
        return true;
      }
    }
    if (std::string wrong = missing_space(key.text); !wrong.empty()) {
      errors_.add(key.place, path(), std::move(wrong));
      const std::size_t colon = key.text.find(':');
      value.kind = YamlNode::Kind::kScalar;
      value.text = key.text.substr(colon + 1);
      key.text.resize(colon);
    }
    return false;
  }

  /// `<<: *name`, or a list of such: the entries of those maps that this one does not have itself.
  void merge(Open& map, YamlNode node, const std::string& path) {
    std::vector<YamlNode> maps;
    if (node.is_list()) {
      maps = std::move(node.children);
    } else {
      maps.push_back(std::move(node));
    }
    for (YamlNode& each : maps) {
      if (!each.is_map()) {
        errors_.add(each.place, path,
                    "only maps can be merged; expected <<: *name, where &name is a map");
      }
      std::move(each.children.begin(), each.children.end(), std::back_inserter(map.merged));
    }
  }

  std::string_view text_;
  int source_;
  std::string base_;
  Errors& errors_;
  bool has_tags_;
  std::vector<std::size_t> lines_{0};  // where each begins
  std::map<YAML::anchor_t, std::pair<YamlNode, Size>> anchors_;
  std::vector<Open> open_;
  YamlNode root_;
  std::size_t nodes_ = 0;
  std::size_t bytes_ = 0;
  int documents_ = 0;
};

}  // namespace

const YamlNode* YamlNode::find(std::string_view name) const {
  if (kind != Kind::kMap) return nullptr;
  const auto it = std::find_if(children.begin(), children.end(),
                               [&](const YamlNode& child) { return child.key == name; });
  return it == children.end() ? nullptr : &*it;
}

YamlNode* YamlNode::find(std::string_view name) {
  return const_cast<YamlNode*>(std::as_const(*this).find(name));
}

static std::optional<YamlNode> parse_tree(std::string_view text, int source,
                                          const std::string& path, Errors& errors, bool has_tags) {
  if (text.size() > kMostBytes) {
    errors.add({1, 1, source}, path,
               fmt::format("exceeds the size limit of {} MiB", kMostBytes >> 20));
    return std::nullopt;
  }
  DecodedText decoded = decode_text(std::string(text));
  if (!decoded.error.empty()) return errors.add({1, 1, source}, path, decoded.error), std::nullopt;
  decoded.text = with_joined_escapes(std::move(decoded.text));
  text = decoded.text;
  if (!guard_text(text, source, path, errors)) return std::nullopt;
  if (const std::size_t at = place_of_abyss(text); at != text.npos) {
    const auto line = static_cast<int>(std::ranges::count(text.substr(0, at), '\n'));
    errors.add({line + 1, 1, source}, path,
               fmt::format("nested more than {} levels deep", kMostDepth));
    return std::nullopt;
  }
  TreeBuilder builder(text, source, path, errors, has_tags);
  try {
    std::istringstream stream(decoded.text);
    YAML::Parser parser(stream);
    if (parser.HandleNextDocument(builder)) {
      parser.HandleNextDocument(builder);  // throws where there is a second one
      return builder.take();
    }
    errors.add({1, 1, source}, path, "the document is empty");
  } catch (const Fatal& fatal) {
    errors.add(fatal.place, fatal.path, fatal.message);
  } catch (const YAML::Exception& e) {
    const Place place = builder.place_of(e.mark);
    if (auto slip = slip_near(text, place.line)) {
      errors.add({slip->line, slip->column, source}, path, std::move(slip->message));
    } else {
      errors.add(place, path, readable_yaml_message(e.msg));
    }
  }
  return std::nullopt;
}

std::optional<YamlNode> parse_yaml(std::string_view text, int source, const std::string& path,
                                   Errors& errors) {
  return parse_tree(text, source, path, errors, false);
}

std::optional<YamlNode> detail::parse_tagged_yaml(std::string_view text, int source,
                                                  Errors& errors) {
  return parse_tree(text, source, "", errors, true);
}

std::string path_of_key(const std::string& parent, std::string_view key) {
  return parent.empty() ? printable(key) : parent + "." + printable(key);
}
std::string path_of_item(const std::string& parent, std::size_t index) {
  return parent + '[' + std::to_string(index) + ']';
}

}  // namespace seedbed
