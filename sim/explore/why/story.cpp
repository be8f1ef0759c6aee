#include "sim/explore/why/story.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/explore/why/divergence.h"
#include "sim/explore/why/values.h"

namespace seedbed {

namespace {

using Reason = StoryLine::Reason;
constexpr std::size_t kNowhere = Record::kNone;

// How much an event explains. It has the greatest of the weights that apply to it.
constexpr int kTheEnd = 10'000;
constexpr int kUndoesSubject = 1'000;  // A field that the violation is about goes backwards.
constexpr int kRequestOrReply = 140;   // The two ends of an operation among the subjects.
constexpr int kNeededFault = 130;
constexpr int kBeforeTheEnd = 110;  // The direct cause of the end. Earlier causes weigh less.
constexpr int kSetsSubject = 100;   // The first to give a field a subject's value.
constexpr int kDisturbed = 90;      // A restart, a fault point, or a scripted message.
constexpr int kLastWrite = 80;      // The last change to a field that the violation is about.
constexpr int kDetour = 70;         // A lost message, or a timer between a request and its reply.
constexpr int kNewRole = 60;
constexpr int kOfItsKind = 56;  // The weightiest handler of each message or timer.
constexpr int kConcerned = 50;  // A needed message, or one about a subject, that changes state.
constexpr int kPassing = 34;    // The same without a change.
constexpr int kIrrelevant = 24;

// The size of a trace in terminal rows. Each fault needs rows for its consequences.
constexpr std::size_t kRows = 12, kRowsPerFault = 6, kMostRows = 32;
constexpr std::size_t kRowsForKinds = 12;

constexpr std::size_t kFewDecisions = 4;  // More than these only reproduce random latencies.

struct Candidate {
  enum class Kind : std::uint8_t { kHandler, kLoss, kFault };
  Kind kind = Kind::kHandler;
  std::size_t index = 0;
  std::string name = {};  // The nth candidate with a name counts for less.
  int weight = 0;
};

class Teller {
 public:
  Teller(const Record& record, const Focus& focus, const Mattered& mattered, bool is_brief)
      : record_(record),
        focus_(focus),
        mattered_(mattered),
        has_kinds_(!is_brief && record.has_states()),
        reversals_(detail::reversals_in(record)),
        divergence_(detail::find_divergence(record, focus)),
        weights_(record.handlers().size(), 0) {}

  /// Takes the heaviest candidates until the rows are used up.
  std::vector<StoryLine> tell(std::size_t most) {
    std::vector<Candidate> left = candidates();
    const auto faults = static_cast<std::size_t>(std::ranges::count(mattered_.faults, true));
    const std::size_t wanted = kRows + kRowsPerFault * faults + (has_kinds_ ? kRowsForKinds : 0);
    const std::size_t most_rows = is_schedule() ? kMostRows : std::min(wanted, kMostRows);
    std::map<std::string, int> told;
    const auto worth = [&](const Candidate& c) { return c.weight * 8 / (8 + told[c.name]); };
    std::vector<StoryLine> story;
    std::set<std::size_t> shown;
    std::size_t rows = 0;
    const auto add = [&](StoryLine line) {
      rows += line.content.empty() || line.changes.empty() ? 1U : 2U;
      story.push_back(std::move(line));
    };
    while (!left.empty() && story.size() < most && rows < most_rows) {
      const auto best = std::ranges::max_element(left, {}, worth);
      if (worth(*best) <= kIrrelevant) break;
      StoryLine line = line_of(*best);
      line.weight = worth(*best);
      const auto repeats = [&](const StoryLine& l) { return is_repetition(l, line); };
      const bool is_new = std::ranges::none_of(story, repeats);
      if (best->kind != Candidate::Kind::kFault) told[best->name] += is_new ? 4 : 1;
      // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): the original is erased.
      const Candidate taken = *best;
      left.erase(best);
      if (!is_new || (taken.kind == Candidate::Kind::kHandler && !shown.insert(taken.index).second))
        continue;
      const std::size_t sender = sender_of(taken, line);
      const int weight = std::min(line.weight, kRequestOrReply);
      add(std::move(line));
      if (sender == kNowhere || story.size() == most || !shown.insert(sender).second) continue;
      add(line_of({.index = sender}));
      story.back().weight =
          std::max(weights_[sender], weight + 1);  // Its receiver is dropped first.
    }
    std::ranges::stable_sort(story, {}, [](const StoryLine& line) {
      return std::pair(line.event, line.message && line.message->lost);
    });
    if (mattered_.clocks) add_clocks(story);
    return story;
  }

 private:
  const Record::Handler& handler(std::size_t h) const { return record_.handlers()[h]; }
  const std::vector<Change>& changes(std::size_t h) const { return record_.effects(h).changes; }
  /// A counterexample of `exhaust` has few steps, and each of them was chosen for the failure.
  bool is_schedule() const { return record_.scenario().schedule.has_value(); }
  bool is_needed(std::size_t h) const {
    return handler(h).message != kNowhere && mattered_.messages[handler(h).message];
  }
  void raise(std::size_t h, int weight) {
    if (h != kNowhere) weights_[h] = std::max(weights_[h], weight);
  }

  /// Whether two lines say the same, such as a retry, or a broadcast at its second receiver.
  static bool is_repetition(const StoryLine& a, const StoryLine& b) {
    const bool is_same_step = a.what == b.what && a.content == b.content && a.changes == b.changes;
    return is_same_step && a.notes == b.notes && !a.content.empty();
  }

  std::vector<Candidate> candidates() {
    weigh_the_end();
    if (focus_.operations().empty()) weigh_last_writes();
    std::set<std::pair<std::string, std::string>> reached;
    for (std::size_t h = 0; h < weights_.size(); ++h) {
      weigh_operation(h);
      weigh_handler(h);
      for (const Change& c : changes(h)) {
        if (!focus_.is_subject(c.field, c.after)) continue;
        const bool is_first =
            !has_identifier(c.field + c.after) &&
            reached.emplace(c.field.substr(c.field.rfind('.') + 1), c.after).second;
        raise(h, is_first ? kSetsSubject : kNewRole);
      }
    }
    weigh_senders();
    if (divergence_) weigh_divergence();
    if (has_kinds_) weigh_data();
    if (has_kinds_) weigh_reversals_of_subjects();
    const std::set<std::size_t> examples = has_kinds_ ? weigh_kinds() : std::set<std::size_t>{};
    std::vector<Candidate> all;
    add_faults(all);
    add_losses(all);
    for (std::size_t h = weights_.size(); h-- > 0;) {  // Of equal weights, the latest wins.
      if (weights_[h] <= kIrrelevant) continue;
      const bool is_prelude = !is_schedule() && is_early(h) && !has_identifier(handler(h).text);
      const int weight = is_prelude ? weights_[h] * 2 / 5 : weights_[h];
      all.push_back({Candidate::Kind::kHandler, h, short_name(handler(h)),
                     examples.contains(h) ? std::max(weight, kOfItsKind) : weight});
    }
    return all;
  }

  /// Follows the messages and timers that led to the end.
  void weigh_the_end() {
    raise(focus_.end(), kTheEnd);
    if (!focus_.operations().empty()) return;
    std::set<std::string> idle;
    int step = 0;
    for (std::size_t h = focus_.end(); h != kNowhere; h = handler(h).cause) {
      const bool is_news = !changes(h).empty() || idle.insert(short_name(handler(h))).second;
      if (is_news && !is_background(h)) raise(h, kBeforeTheEnd / std::max(step++, 1));
    }
  }

  /// Finds who last wrote each field that the violation is about or that the end overwrote, and
  /// the last other change on each node that the violation names.
  void weigh_last_writes() {
    const auto top_of = [](const Change& c) {
      return c.field.substr(0, c.field.find_first_of(".["));
    };
    std::set<std::string> fields = {"role"};
    if (focus_.end() != kNowhere) {
      for (const Change& c : changes(focus_.end())) fields.insert(top_of(c));
    }
    std::set<std::pair<NodeId, std::string>> written;
    for (std::size_t h = weights_.size(); h-- > 0;) {
      const NodeId node = handler(h).node;
      if (h == focus_.end() || !focus_.involves(node)) continue;
      const bool is_named = std::ranges::count(focus_.violation().nodes, node) > 0;
      for (const Change& c : changes(h)) {
        const bool counts = focus_.is_about(c.field) || fields.contains(top_of(c));
        const bool is_last = written.emplace(node, counts ? top_of(c) : "").second;
        if (is_last && (counts || is_named)) raise(h, counts ? kLastWrite : kNewRole);
      }
    }
  }

  /// A timer explains the message that it sends, if that names a subject or has a notable effect.
  void weigh_senders() {
    const auto raise_timer = [this](std::size_t h) {
      if (h < weights_.size() && handler(h).kind == "timer" && !is_background(h))
        raise(h, kPassing);
    };
    for (const Record::Message& m : record_.messages()) {
      if (focus_.mentions(m.text) && has_identifier(m.text)) raise_timer(m.handler);
    }
    for (std::size_t h = 0; h < weights_.size(); ++h) {
      if (weights_[h] >= kConcerned && handler(h).message != kNowhere)
        raise_timer(handler(h).cause);
    }
  }

  /// Finds where the data of the important steps came from. The response that completes a quorum
  /// may be empty, while an earlier one has carried the value.
  void weigh_data() {
    constexpr int kMostEarlier = 12;
    for (const auto& reversal : reversals_) raise(reversal.first, kDetour);
    for (std::size_t f = 0; f < mattered_.faults.size(); ++f) {
      if (!mattered_.faults[f]) continue;
      for (const std::size_t h : record_.unsynced_at(f)) raise(h, kDisturbed);
    }
    for (std::size_t h = 0; h < weights_.size(); ++h) {
      if (weights_[h] < kNewRole || handler(h).message == kNowhere || changes(h).empty()) continue;
      std::size_t fullest = h, earlier = record_.effects(h).previous;
      for (int i = 0; i < kMostEarlier && earlier != kNowhere; ++i) {
        const bool is_alike = short_name(handler(earlier)) == short_name(handler(h));
        if (is_alike && handler(earlier).text.size() > handler(fullest).text.size() + 2) {
          fullest = earlier;
        }
        earlier = record_.effects(earlier).previous;
      }
      raise(fullest, kNewRole);
      if (handler(h).cause != kNowhere && !is_background(handler(h).cause)) {
        raise(handler(h).cause, kPassing);
      }
    }
  }

  void weigh_divergence() {
    for (const std::size_t writer : divergence_->writers) raise(writer, kRequestOrReply);
    if (const auto& step = divergence_->last_switch) raise(step->handler, kUndoesSubject);
  }

  /// The step that undoes something is often the bug, which only a later step reveals.
  void weigh_reversals_of_subjects() {
    constexpr std::size_t kMost = 3;
    auto steps = detail::reversals_of_subjects(record_, focus_);
    while (steps.size() > kMost) steps.erase(steps.begin());
    for (auto& [h, fields] : steps) {
      raise(h, kUndoesSubject);
      for (std::string& field : fields) {
        if (std::ranges::count(reversals_[h], field) == 0)
          reversals_[h].push_back(std::move(field));
      }
    }
  }

  /// Returns the step of a server that sent the message of a marked line.
  std::size_t sender_of(const Candidate& c, const StoryLine& line) const {
    if (!has_kinds_ || !line.message || line.reason == Reason::kLed) return kNowhere;
    const std::size_t message =
        c.kind == Candidate::Kind::kLoss ? c.index : handler(c.index).message;
    const std::size_t h = record_.messages()[message].handler;
    return h < weights_.size() && record_.is_server(handler(h).node) ? h : kNowhere;
  }

  /// Returns the handler that stands for each kind of step. Where none is related to the violation,
  /// it is the last one that changed anything, or else the last one.
  std::set<std::size_t> weigh_kinds() {
    const auto rank = [this](std::size_t h) { return std::pair(weights_[h], !changes(h).empty()); };
    std::map<std::string, std::size_t> best;
    for (std::size_t h = 0; h < weights_.size(); ++h) {
      if (!record_.is_server(handler(h).node) || handler(h).text.empty()) continue;
      std::size_t& example = best.try_emplace(short_name(handler(h)), h).first->second;
      if (rank(h) >= rank(example)) example = h;
    }
    std::set<std::size_t> examples;
    for (const auto& [name, h] : best) {
      // A message that is unrelated and changes nothing says less than a timer that does not act.
      if (weights_[h] == 0 && changes(h).empty() && handler(h).message != kNowhere) continue;
      raise(h, kPassing);
      examples.insert(h);
    }
    return examples;
  }

  void weigh_operation(std::size_t h) {
    const Operation* op = focus_.operation_of(h);
    if (op == nullptr || record_.effects(h).invoked == op->id) return;
    const std::size_t cause = handler(h).cause;
    const bool is_timer = handler(h).message == kNowhere;
    if (handler(h).event == op->returned_in) return raise(h, kRequestOrReply);
    if (!record_.is_server(handler(h).node)) return;
    if (cause != kNowhere && !record_.is_server(handler(cause).node))
      return raise(h, kRequestOrReply);
    if (!focus_.leads_to_reply(h)) return raise(h, is_timer && changes(h).empty() ? 0 : kPassing);
    raise(h, is_timer ? kDetour : changes(h).empty() ? kPassing : kConcerned);
    if (is_timer && cause != kNowhere && focus_.leads_to_reply(cause)) raise(cause, kDetour);
  }

  void weigh_handler(std::size_t h) {
    if (is_background(h)) return;
    if (is_schedule()) raise(h, changes(h).empty() ? kConcerned : kDetour);
    if (!record_.effects(h).fault_points.empty()) raise(h, is_near(h) ? kDisturbed : kPassing);
    if (scripted(record_, handler(h).message) != nullptr) {
      raise(h, record_.scenario().world.network.decisions->size() <= kFewDecisions ? kDisturbed
                                                                                   : kPassing);
    }
    if (handler(h).kind == "boot" && follows_a_fault(h)) raise(h, kDisturbed);
    const bool is_cause = is_needed(h) && !is_early(h);
    if (!is_cause && !focus_.mentions(handler(h).text)) return;
    if (changes(h).empty()) {
      // The values of operations are unique, but a term or a view is in nearly every message.
      const bool is_rare = has_identifier(handler(h).text) || !focus_.operations().empty();
      return raise(h, is_cause || is_rare ? kPassing : 0);
    }
    raise(h, changes(h)[0].field == "role" ? kNewRole : kConcerned);
  }

  /// A client's own timers and a server's first boot say nothing.
  bool is_background(std::size_t h) const {
    if (!record_.is_server(handler(h).node))
      return handler(h).message == kNowhere || focus_.operation_of(h) == nullptr;
    return handler(h).kind == "boot" && handler(h).at == Time{};
  }
  /// Whether it precedes every fault and operation that matters. Losing such a message often avoids
  /// the failure only because it shifts all later events.
  bool is_early(std::size_t h) const {
    const auto fault = std::ranges::find(mattered_.faults, true) - mattered_.faults.begin();
    const bool has_fault = fault < std::ssize(mattered_.faults);
    Time first = has_fault ? record_.faults().begin()[fault].at : Time::never();
    for (const Operation& op : focus_.operations()) first = std::min(first, op.invoked_at);
    return first != Time::never() && handler(h).at < first;
  }
  bool is_near(std::size_t h) const {
    return weights_[h] > 0 || is_needed(h) || focus_.involves(handler(h).node);
  }
  bool follows_a_fault(std::size_t h) const {
    for (std::size_t f = 0; f < mattered_.faults.size(); ++f) {
      const FaultRecord& fault = record_.faults()[f];
      const bool is_then = handler(h).at == fault.at || handler(h).at == fault.until;
      if (mattered_.faults[f] && is_then && std::ranges::count(fault.on, handler(h).node) > 0)
        return true;
    }
    return false;
  }

  /// Removing any early fault changes a long run completely, so earlier faults weigh less.
  void add_faults(std::vector<Candidate>& all) const {
    int later = 0;
    for (std::size_t f = mattered_.faults.size(); f-- > 0;) {
      if (mattered_.faults[f])
        all.push_back({Candidate::Kind::kFault, f, "", kNeededFault * 8 / (8 + later++)});
    }
  }

  void add_losses(std::vector<Candidate>& all) const {
    for (std::size_t m = mattered_.messages.size(); m-- > 0;) {
      const Record::Message& message = record_.messages()[m];
      if (!is_lost(message) || message.sent > record_.end()) continue;
      const bool is_cause =
          mattered_.messages[m] || focus_.operation_of(message.handler) != nullptr;
      const int weight = is_schedule() || scripted(record_, m) != nullptr ? kDisturbed : kDetour;
      if (is_cause || weight == kDisturbed)
        all.push_back({Candidate::Kind::kLoss, m, "loss", weight});
    }
  }

  StoryLine line_of(const Candidate& c) const {
    if (c.kind != Candidate::Kind::kHandler) {
      const bool is_fault = c.kind == Candidate::Kind::kFault;
      StoryLine line = is_fault ? line_of_fault(record_, c.index) : line_of_loss(record_, c.index);
      if (is_fault && mattered_.tested) line.reason = Reason::kNeeded;
      if (!is_fault && mattered_.messages[c.index]) line.reason = Reason::kMissed;
      if (divergence_) line.received_field = divergence_->field_in(line.content);
      return line;
    }
    StoryLine line = line_of_handler(record_, c.index);
    std::ranges::stable_sort(line.changes, {}, [this](const Change& change) {
      const bool differs = divergence_ && divergence_->has_leaf(change.field);
      return std::tuple(change.field != "role", !differs, !focus_.is_about(change.field),
                        !focus_.is_subject(change.field, change.after));
    });
    if (is_needed(c.index)) line.reason = Reason::kNeeded;
    if (has_kinds_) add_values(line, c.index);
    if (divergence_) {
      line.received_field = divergence_->field_in(line.content);
      if (!line.sent.empty()) line.sent_field = divergence_->field_in(line.sent[0]);
    }
    if (c.index != focus_.end()) return line;
    line.reason = Reason::kEnd;
    if (!record_.is_server(line.node)) return line;
    const std::vector<std::string> sent = sent_by(record_, c.index);
    line.notes.insert(line.notes.end(), sent.begin(), sent.end());
    if (sent.empty() && focus_.violation().check != "assert")
      line.notes.emplace_back("sends nothing");
    return line;
  }

  void add_values(StoryLine& line, std::size_t h) const {
    if (handler(h).kind != "boot") line.held = detail::held_during(record_, focus_, h);
    if (h != focus_.end()) line.sent = sent_by(record_, h);
    if (h != focus_.end() && handler(h).kind == "timer" && line.sent.empty()) {
      line.sent = {"sends nothing"};
    }
    if (const auto fields = reversals_.find(h); fields != reversals_.end()) {
      line.notes.push_back(fmt::format("goes backwards: {}", fmt::join(fields->second, ", ")));
    }
  }

  /// Shows a node's clock whenever its error has changed since the node's previous line.
  void add_clocks(std::vector<StoryLine>& story) const {
    std::map<NodeId, Duration> errors;
    for (StoryLine& line : story) {
      const std::size_t h = record_.handler_of(line.event);
      if (h == kNowhere || handler(h).node != line.node) continue;
      const Duration error = record_.effects(h).clock - line.at;
      if (std::max(error - errors[line.node], errors[line.node] - error) < 1_ms) continue;
      errors[line.node] = error;
      line.notes.push_back("its clock reads " + to_text(record_.effects(h).clock));
    }
  }

  const Record& record_;
  const Focus& focus_;
  const Mattered& mattered_;
  bool has_kinds_;
  std::map<std::size_t, std::vector<std::string>> reversals_;
  std::optional<detail::Divergence> divergence_;
  std::vector<int> weights_;  // Indexed by handler.
};

}  // namespace

std::vector<StoryLine> tell(const Record& record, const Focus& focus, const Mattered& mattered,
                            std::size_t most, bool is_brief) {
  return Teller(record, focus, mattered, is_brief).tell(most);
}

}  // namespace seedbed
