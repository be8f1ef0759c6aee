// What the steps of `verify` have shown between the requests of one undisturbed round. It tells
// what a round that has ended early must have left, and what the effect of each request is.
#pragma once

#include <string>
#include <vector>

namespace seedbed::http {

/// The outcome of one step of `verify`.
struct Sighting {
  std::string error;  // That of any instance.
  bool is_evaluated = false, is_anywhere = false, shows_identifier = false;
  bool is_refuted = false;  // A response has a successful status, but is not accepted.
  /// Why each of these does not hold, or "": the whole step, the presence of the identifier, and
  /// each assertion by itself. Only an evaluated step of a detailed look has them.
  std::vector<std::string> facts = {};

  bool holds(std::size_t fact) const { return fact < facts.size() && facts[fact].empty(); }
};
using Sightings = std::vector<Sighting>;  // For each step.

struct Probe {
  /// Whether the step has been refuted before one of the requests up to this one.
  bool has_refuted(std::size_t step, std::size_t request) const {
    for (std::size_t r = 0; r <= request && r < before.size(); ++r) {
      if (before[r][step].is_refuted) return true;
    }
    return false;
  }

  /// What holds both before and after a request must hold whatever became of it. This returns why
  /// such a fact does not, or "".
  std::string broken_fact(std::size_t step, std::size_t request, const Sighting& seen) const {
    const Sighting &early = before.at(request)[step], &late = before.at(request + 1)[step];
    for (std::size_t fact = 0; fact < early.facts.size(); ++fact) {
      if (early.holds(fact) && late.holds(fact) && !seen.holds(fact))
        return seen.is_evaluated ? seen.facts[fact] : seen.error;
    }
    return "";
  }

  struct Effects {
    std::size_t visible = 0, seen = 0;
  };
  /// Counts the facts that this request makes true, and those of them that hold.
  Effects effects_of(std::size_t request, const Sightings& seen) const {
    Effects effects;
    for (std::size_t step = 0; step < seen.size(); ++step) {
      const Sighting &early = before.at(request)[step], &late = before.at(request + 1)[step];
      for (std::size_t fact = 0; fact < early.facts.size(); ++fact) {
        if (!early.holds(fact) && late.holds(fact))
          ++effects.visible, effects.seen += seen[step].holds(fact);
      }
    }
    return effects;
  }

  /// It is empty, or has an entry for each request and one for the end. The first is not evaluated.
  std::vector<Sightings> before;
};

}  // namespace seedbed::http
