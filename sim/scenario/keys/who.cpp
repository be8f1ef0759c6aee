#include "sim/scenario/keys/who.h"
#include "sim/world/network.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <limits>
#include <optional>
#include <set>

#include "sim/scenario/forms/forms.h"

namespace seedbed {

namespace {

constexpr std::size_t kMostNamed = 4'000'000;
constexpr std::string_view kWhoWanted =
    "a node selector (n3, [n1, n2], leader, followers, random, random(2), minority, majority, all)";

struct Keyword {
  std::string_view name;
  Selector::Kind kind;
};
constexpr Keyword kKeywords[] = {{"all", Selector::Kind::kAll},
                                 {"random", Selector::Kind::kRandom},
                                 {"minority", Selector::Kind::kMinority},
                                 {"majority", Selector::Kind::kMajority}};

constexpr Choice<PartitionShape::Kind> kShapes[] = {
    {"halves", PartitionShape::Kind::kHalves, "two randomly chosen halves"},
    {"ring", PartitionShape::Kind::kRing, "each node can reach only its two neighbours"},
    {"majority_ring", PartitionShape::Kind::kMajorityRing,
     "each node can reach a different majority"},
    {"bridge", PartitionShape::Kind::kBridge, "two halves, plus one node that can reach both"},
    {"minority_third", PartitionShape::Kind::kMinorityThird,
     "the largest group of less than a third of the nodes, and the rest"},
    {"random", PartitionShape::Kind::kRandom, "two to four randomly chosen groups"},
};
constexpr std::uint32_t least_nodes(PartitionShape::Kind kind) {
  switch (kind) {
    case PartitionShape::Kind::kHalves:
    case PartitionShape::Kind::kRandom: return 2;
    case PartitionShape::Kind::kBridge: return 3;
    case PartitionShape::Kind::kMinorityThird:
    case PartitionShape::Kind::kRing:
    case PartitionShape::Kind::kMajorityRing: return 4;  // among 3, a ring reaches everybody
    case PartitionShape::Kind::kGroups: return 1;
  }
  return 1;
}

/// "n12" -> 12 for the prefix 'n'; nothing where it is not such a name. Too large is 2^32 - 1.
std::optional<std::uint32_t> numbered(std::string_view name, char prefix) {
  constexpr std::int64_t kMost = std::numeric_limits<std::uint32_t>::max();
  if (name.size() < 2 || name[0] != prefix) return std::nullopt;
  if (name.find_first_not_of("0123456789", 1) != name.npos) return std::nullopt;
  const Parsed<std::int64_t> n = parse_integer(name.substr(1), 0, kMost);
  return static_cast<std::uint32_t>(n.value.value_or(kMost));
}

std::string everybody(const Who& who) {
  std::string text = who.names()({1});
  if (who.host_names) text = fmt::to_string(fmt::join(who.host_names.words(), ", "));
  else if (who.servers() > 1) text += " to " + who.names()({who.servers()});
  if (who.clients == 1) text += ", c1";
  if (who.clients > 1) text += fmt::format(", c1 to c{}", who.clients);
  return text;
}

/// What may be said beside n1 and c1.
std::vector<std::string_view> words_for(const Who& who) {
  std::vector<std::string_view> words;
  for (const NodeGroup& g : who.groups) {
    if (!who.host_names || g.count > 1) words.push_back(g.name);  // Host names are listed anyway.
  }
  if (who.placement != nullptr) {
    for (const detail::PlacedComponent& c : who.placement->components) words.push_back(c.name);
  }
  for (const Regions::Place& r : who.regions) words.push_back(r.name);
  for (const NodeGroup& g : who.client_groups) words.push_back(g.name);
  if (who.protocol != nullptr) {
    for (const RoleInfo& role : who.protocol->roles) {
      for (const std::string_view word : {role.name, role.plural, role.also, role.also_plural}) {
        if (!word.empty()) words.push_back(word);
      }
    }
  }
  for (const Keyword& k : kKeywords) words.push_back(k.name);
  return words;
}

/// The name of a kind means all its instances, and a single instance is also the first. A group
/// hides a component with the same name.
std::vector<const detail::PlacedComponent*> components_named(std::string_view name,
                                                             const Who& who) {
  std::vector<const detail::PlacedComponent*> found;
  if (who.placement == nullptr || std::ranges::count(who.groups, name, &NodeGroup::name) > 0)
    return found;
  for (const detail::PlacedComponent& c : who.placement->components) {
    const bool is_single = c.name == c.kind->name;
    if (name == c.name || name == c.kind->name || (is_single && name == c.name + '1'))
      found.push_back(&c);
  }
  return found;
}

/// Adds the nodes that `name` lists: n3, c1, or a group. False, after a complaint or without one,
/// where it is none of these.
enum class Named : std::uint8_t { kYes, kNo, kImpossible };
Named add_named(const Cursor& at, std::string_view name, const Who& who, std::vector<NodeId>& out) {
  const auto add = [&](std::uint32_t first, std::uint32_t count) {
    who.named += count;
    if (who.named > kMostNamed) {
      at.error(fmt::format("`chaos` selects more than {} nodes in total", kMostNamed));
      return Named::kImpossible;
    }
    for (std::uint32_t i = 0; i < count; ++i) out.push_back({first + i});
    return Named::kYes;
  };
  const auto one_of = [&](std::uint32_t n, std::uint32_t count, std::uint32_t before) {
    if (n >= 1 && n <= count) return add(before + n, 1);
    if (!who.certain) return Named::kYes;
    at.error(fmt::format("unknown node {}; the scenario has {}", in_quotes(name), everybody(who)));
    return Named::kImpossible;
  };
  if (const auto n = numbered(name, 'n')) {
    return one_of(who.names().server(*n).value, who.servers(), 0);
  }
  if (const auto c = numbered(name, 'c')) return one_of(*c, who.clients, who.servers());
  ServerSet hosts_of_components;
  for (const auto* c : components_named(name, who))
    hosts_of_components = hosts_of_components | c->nodes;
  for (const NodeId n : hosts_of_components) out.push_back(n);
  if (!hosts_of_components.empty()) return Named::kYes;
  std::uint32_t first = 1;
  for (const NodeGroup& g : who.groups) {
    if (g.name == name) return add(first, g.count);
    first += g.count;
  }
  first = 1;
  Named in_region = Named::kNo;  // Several groups may share a region.
  for (const Regions::Place& r : who.regions) {
    if (r.name == name && r.nodes > 0) in_region = add(first, r.nodes);
    first += r.nodes;
  }
  if (in_region != Named::kNo) return in_region;
  first = who.servers() + 1;
  for (const NodeGroup& g : who.client_groups) {
    if (g.name == name) return add(first, g.count);
    first += g.count;
  }
  const std::vector<std::string>& hosts = who.host_names.words();
  if (const auto host = std::ranges::find(hosts, name); host != hosts.end()) {
    return add(static_cast<std::uint32_t>(host - hosts.begin()) + 1, 1);
  }
  if (name == "clients" && who.clients > 0) return add(who.servers() + 1, who.clients);
  return Named::kNo;
}

void unknown_name(const Cursor& at, std::string_view name, const Who& who) {
  if (!who.certain) return;
  const std::vector<std::string_view> words = words_for(who);
  const std::string others = words.empty() ? "" : ", " + listed(words);
  std::vector<std::string_view> all(who.host_names.words().begin(), who.host_names.words().end());
  all.insert(all.begin(), words.begin(), words.end());
  const std::string hint = suggestion(name, all);
  const bool near = hint.starts_with("; did");
  at.error(fmt::format("unknown node, group or role {}{}", in_quotes(name),
                       near ? hint : "; expected one of: " + everybody(who) + others));
}

/// "random(2 followers)" -> "2 followers".
std::optional<std::string_view> drawn_part(std::string_view text) {
  constexpr std::string_view kPrefix = "random(";
  if (!text.starts_with(kPrefix) || !text.ends_with(')')) return std::nullopt;
  return text.substr(kPrefix.size(), text.size() - kPrefix.size() - 1);
}

void read_keyword(const Cursor& at, Selector::Kind kind, const Who& who, Selector& out) {
  out.kind = kind;
  if (kind == Selector::Kind::kMinority && who.nodes < 3 && who.certain) {
    at.error(fmt::format("`minority` requires at least 3 nodes, got {}", who.nodes));
  }
}

/// A role of the protocol, by its name or its plural.
bool read_role(std::string_view word, const Protocol& protocol, Selector& out) {
  if (word.empty()) return false;
  for (const RoleInfo& role : protocol.roles) {
    const bool one = word == role.name || word == role.also;
    if (!one && word != role.plural && word != role.also_plural) continue;
    out.kind = one ? Selector::Kind::kRole : Selector::Kind::kRoleAll;
    out.role = role.name;
    return true;
  }
  return false;
}

/// A role, or one within a group or a component: "shard2.leader".
bool read_scoped_role(const Cursor& at, std::string_view word, const Who& who, Selector& out) {
  if (who.protocol == nullptr) return false;
  if (read_role(word, *who.protocol, out)) return true;
  const std::size_t dot = word.rfind('.');
  if (dot == word.npos || !read_role(word.substr(dot + 1), *who.protocol, out)) return false;
  const std::string_view scope = word.substr(0, dot);
  const auto components = components_named(scope, who);
  if (components.empty()) return add_named(at, scope, who, out.nodes) != Named::kNo;
  if (components.size() > 1) {
    at.error(fmt::format("{} has several instances; name one, as in {}{}", in_quotes(scope),
                         components.front()->name, word.substr(dot)));
  }
  out.component = components.front()->id;
  return true;
}

/// Of which group or role some are drawn. False after a complaint.
bool read_pool(const Cursor& at, std::string_view name, const Who& who, Selector& out) {
  switch (add_named(at, name, who, out.nodes)) {
    case Named::kYes: return true;
    case Named::kImpossible: return false;
    case Named::kNo: break;
  }
  if (read_scoped_role(at, name, who, out)) return out.kind = Selector::Kind::kRandom, true;
  unknown_name(at, name, who);
  return false;
}

/// random(2), random(40%), random(2 followers), random(40% east).
void read_drawn(const Cursor& at, std::string_view word, std::string_view part, const Who& who,
                Selector& out) {
  out.kind = Selector::Kind::kRandom;
  const std::size_t space = part.find(' ');
  const std::string_view amount = part.substr(0, space);
  if (space != part.npos && !read_pool(at, part.substr(space + 1), who, out)) return;
  if (amount.ends_with('%')) {
    const Parsed<Probability> share = parse_percent(amount);
    if (!share.value) return at.error(share.error);
    if (!*share.value)
      return at.error(in_quotes(word) + " selects no nodes; the percentage must be above 0%");
    out.share = *share.value;
    return;
  }
  const std::size_t all = out.nodes.empty() ? who.nodes : out.nodes.size();
  const std::int64_t most =
      who.certain ? static_cast<std::int64_t>(all) : std::numeric_limits<std::uint32_t>::max();
  const Parsed<std::int64_t> n = parse_integer(amount, 1, most);
  if (n.value) {
    out.count = static_cast<std::uint32_t>(*n.value);
  } else if (space == part.npos) {
    at.error(fmt::format("{} is out of range: expected random(1) to random({})", in_quotes(word),
                         who.nodes));
  } else {
    at.error(
        fmt::format("invalid selector {}: expected a count from 1 to {} or a percentage such as "
                    "40%, followed by the nodes to choose from",
                    in_quotes(word), all));
  }
}

void read_word_for(const Cursor& at, std::string_view word, const Who& who, Selector& out) {
  for (const Keyword& k : kKeywords) {
    if (word == k.name) return read_keyword(at, k.kind, who, out);
  }
  if (const auto part = drawn_part(word)) return read_drawn(at, word, *part, who, out);
  out.kind = Selector::Kind::kNodes;
  if (add_named(at, word, who, out.nodes) != Named::kNo) return;
  if (read_scoped_role(at, word, who, out)) return;
  if (word == "it") {
    out.kind = Selector::Kind::kSubject;
    if (!who.has_subject)
      at.error("`it` requires `after`: it selects the server that met that condition");
    return;
  }
  unknown_name(at, word, who);
}

/// Exceptions come first, and draws last, so that a draw adds nodes that the list lacks.
int turn_of(const Selector& part) {
  using enum Selector::Kind;
  const bool is_drawn = part.kind == kRandom || part.kind == kMinority || part.kind == kMajority;
  return part.is_exception ? 0 : is_drawn ? 2 : 1;
}

void read_selectors(const Cursor& at, const Who& who, Selector& out) {
  constexpr std::string_view kExcept = "except ";
  out.kind = Selector::Kind::kNodes;
  if (at.node().children.empty()) return at.error("expected at least one node, got an empty list");
  for (std::size_t i = 0; i < at.node().children.size(); ++i) {
    const auto word = at.item(i).scalar("a node, such as n3");
    if (!word) continue;
    Selector& part = out.parts.emplace_back();
    part.is_exception = word->starts_with(kExcept);
    read_word_for(at.item(i), word->substr(part.is_exception ? kExcept.size() : 0), who, part);
    if (part.kind != Selector::Kind::kNodes || part.is_exception) out.kind = Selector::Kind::kList;
    else out.nodes.insert(out.nodes.end(), part.nodes.begin(), part.nodes.end());
  }
  std::ranges::stable_sort(out.parts, {}, turn_of);
  if (out.kind == Selector::Kind::kNodes) out.parts.clear();
  else if (out.parts.back().is_exception) at.error("the list has only exceptions; add `all`");
  std::sort(out.nodes.begin(), out.nodes.end());
  const auto twice = std::adjacent_find(out.nodes.begin(), out.nodes.end());
  if (twice != out.nodes.end()) at.error(who.names()(*twice) + " is listed twice");
}

Shape name_shape() {
  Shape s;
  s.kind = Shape::Kind::kText;
  s.noun = "n3, c1, a group, a region, a role, all, random, random(2), minority or majority";
  s.pattern = "^([A-Za-z][A-Za-z0-9_.-]*|random\\([0-9][0-9.]*%?( [A-Za-z][A-Za-z0-9_.-]*)?\\))$";
  s.example = "leader";
  return s;
}

}  // namespace

void SelectorForm::read(const Cursor& at, Selector& out) const {
  out = {};
  if (at.node().is_list()) return read_selectors(at, *who, out);
  if (at.node().find("from") != nullptr || at.node().find("to") != nullptr) {
    return at.error(fmt::format("expected {}, got a link", kWhoWanted));
  }
  if (const auto word = at.scalar(kWhoWanted)) read_word_for(at, *word, *who, out);
}

Shape SelectorForm::shape() const {
  Shape item = name_shape();
  item.pattern = "^(except )?" + item.pattern.substr(1);
  Shape s = Shape::either({name_shape(), Shape::list_of(std::move(item), 1)});
  s.definition = "selector";
  return s;
}

namespace {

/// How many nodes a selector means at most; nothing where only the run can tell.
std::optional<std::uint64_t> most_of(const Selector& selector, const Who& who) {
  switch (selector.kind) {
    case Selector::Kind::kNodes: return selector.nodes.size();
    case Selector::Kind::kAll: return who.nodes;
    case Selector::Kind::kRole: return 1;
    case Selector::Kind::kList:
    case Selector::Kind::kSubject:
    case Selector::Kind::kRoleAll: return std::nullopt;
    case Selector::Kind::kRandom:
      if (!selector.share) return selector.count;
      return selector.nodes.empty() ? who.nodes : selector.nodes.size();
    case Selector::Kind::kMinority: return (who.nodes - 1) / 2;
    case Selector::Kind::kMajority: return who.nodes / 2 + 1;
  }
  return std::nullopt;
}

}  // namespace

void EndsForm::read(const Cursor& at, Selector& out) const {
  SelectorForm{who}.read(at, out);
  if (!at.errors().clean(at.path()) || !who->certain) return;
  const auto most = most_of(out, *who);
  if (most && *most < 2) at.error("a link needs two endpoints, such as [n1, n4]");
  if (most && *most > Cut::kMostClasses) {
    at.error(
        fmt::format("expected links between at most {} nodes, got {}", Cut::kMostClasses, *most));
  }
}

Shape EndsForm::shape() const { return SelectorForm{who}.shape(); }

void PartitionForm::read(const Cursor& at, PartitionShape& out) const {
  out = {};
  if (!at.node().is_list()) {
    if (!at.scalar("a shape, such as halves or ring, or lists of nodes")) return;
    ChoiceForm<PartitionShape::Kind>{kShapes, "partition"}.read(at, out.kind);
    if (at.errors().clean(at.path()) && who->nodes < least_nodes(out.kind) && who->certain) {
      at.error(fmt::format("{} requires at least {} nodes, got {}", at.node().text,
                           least_nodes(out.kind), who->nodes));
    }
    const bool ring =
        out.kind == PartitionShape::Kind::kRing || out.kind == PartitionShape::Kind::kMajorityRing;
    if (ring && who->nodes > Cut::kMostClasses) {
      at.error(fmt::format("a ring partition supports at most {} nodes, got {}", Cut::kMostClasses,
                           who->nodes));
    }
    return;
  }
  out.kind = PartitionShape::Kind::kGroups;
  if (at.node().children.size() < 2) {
    return at.error("a partition requires at least two groups, such as [[n1, n2], [n3, n4, n5]]");
  }
  std::set<NodeId> seen;
  for (std::size_t i = 0; i < at.node().children.size(); ++i) {
    const Cursor item = at.item(i);
    Selector& side = out.sides.emplace_back();
    SelectorForm{who}.read(item, side);
    // Its nodes are then only those to choose from.
    if (side.kind == Selector::Kind::kRandom || (!side.role.empty() && !side.nodes.empty()))
      continue;
    for (const NodeId n : out.groups.emplace_back(side.nodes)) {
      if (!seen.insert(n).second) item.error("contains a node that is already in another group");
    }
  }
  const auto is_fixed = [](const Selector& side) { return side.kind == Selector::Kind::kNodes; };
  if (std::ranges::all_of(out.sides, is_fixed)) out.sides.clear();
}

Shape PartitionForm::shape() const {
  return Shape::either(
      {ChoiceForm<PartitionShape::Kind>{kShapes, "partition"}.shape(),
       Shape::list_of(SelectorForm{who}.shape(), 2)});
}

std::string Who::spare_names() const {
  const std::string first = names()({nodes + 1});
  return spares == 1 ? first : first + " to " + names()({servers()});
}

bool is_taken(std::string_view name, const Protocol* protocol) {
  if (numbered(name, 'n') || numbered(name, 'c')) return true;
  for (const Keyword& k : kKeywords) {
    if (k.name == name) return true;
  }
  Selector ignored;
  return protocol != nullptr && read_role(name, *protocol, ignored);
}

}  // namespace seedbed
