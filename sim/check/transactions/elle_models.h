// The transactional consistency models of Elle (Kingsbury and Alvaro 2020), by which Maelstrom
// judges. Unlike the levels of level.h, a model includes session order only if its name says so.
//
//   const ElleModel* model = elle_model_named("read-committed:elle");
//   const Judgement found = check_elle_model(history, *model, {});
#pragma once

#include <string_view>

#include "sim/check/transactions/judge.h"

namespace seedbed::txn {

struct ElleModel;

/// Accepts "NAME:elle", and a plain name that no level of level.h has. Returns null otherwise.
const ElleModel* elle_model_named(std::string_view name);

Judgement check_elle_model(const History& history, const ElleModel& model,
                           const TransactionBudget& budget);

}  // namespace seedbed::txn
