// What a client can see of two requests, and whether a serial order of them explains that.
#pragma once

#include <map>
#include <string>
#include <vector>

namespace seedbed::http {

/// Values by their description, such as "`balance` of GET /accounts/{id}".
using Outcome = std::map<std::string, std::string>;

/// Returns the values of a JSON body and the lengths of its lists, or else its words.
Outcome values_in(const std::string& body, const std::string& request);
/// Returns by how much each quantity has changed. That is the same in each trial, even if the
/// quantity itself is not. Times and generated identifiers are no quantities.
Outcome changes_between(const Outcome& before, const Outcome& after);
/// Names the values that differ between two responses of one route, other than times. If such a
/// value never recurs in serial trials, it is meant to be unique.
Outcome distinct_values(const Outcome& one, const Outcome& other);

/// The outcomes of several trials of each serial order.
using SerialOutcomes = std::vector<std::vector<Outcome>>;
/// Whether the trials of any one order disagree about this value.
bool varies(const SerialOutcomes& orders, const std::string& name);
/// Returns "" if one of the orders explains the outcome. Otherwise it describes how that differs
/// from the first two. Values that vary do not count.
std::string difference_from(const SerialOutcomes& orders, const Outcome& outcome);

}  // namespace seedbed::http
