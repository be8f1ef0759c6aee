// The description of `workload:`. See reader.h. What a workload has beside what all of them have
// stands in its row (sim/workload).
#pragma once

#include <fmt/format.h>

#include "sim/scenario/forms/reader.h"
#include "sim/scenario/keys/folders.h"
#include "sim/scenario/keys/protocol_forms.h"
#include "sim/scenario/keys/services_form.h"
#include "sim/scenario/keys/uneven_forms.h"
#include "sim/scenario/keys/workflow_form.h"
#include "sim/workload/workload.h"

namespace seedbed {

/// The whole map: the keys of every workload, and those of its own kind.
struct WorkloadForm {
  void read(const Cursor& at, WorkloadConfig& out) const;
  Shape shape() const;
};
/// The keys that a workload takes, with what they mean.
std::vector<FieldShape> keys_of(const Workload& workload);

/// The name of a workload.
struct WorkloadKindForm {
  void read(const Cursor& at, const Workload*& out) const;
  Shape shape() const;
};

/// What is named is the whole mix: its shares sum up to 100%.
struct MixForm {
  void read(const Cursor& at, KvMix& out) const;
  Shape shape() const;
};

/// `uniform`, `{ zipf: 0.99 }` or `{ hot: 50% }`.
struct DistributionForm {
  void read(const Cursor& at, WorkloadConfig& out) const;
  Shape shape() const;
};

/// `200/s`, a ramp, or `[{ from: 0s, rate: 100/s }, { from: 60s, rate: 300/s }]`.
struct RatesForm {
  void read(const Cursor& at, WorkloadConfig& out) const;
  Shape shape() const;
};

inline constexpr Choice<Arrivals> kArrivals[] = {
    {"poisson", Arrivals::kPoisson, "Poisson arrivals, as from many independent users"},
    {"even", Arrivals::kEven, "evenly spaced arrivals"},
    {"uniform", Arrivals::kUniform, "gaps between zero and twice the mean, as in Jepsen"},
};

/// How many, or each of them: `[{ at: 1s, client: c1, write: 0, value: 7 }]`.
struct OperationsForm {
  void read(const Cursor& at, WorkloadConfig& out) const;
  Shape shape() const;
};
/// Of listed operations: each is of its workload, has a client, and starts before the end; nothing
/// else is said of what is drawn.
void check_listed(const Cursor& workload, const WorkloadConfig& config, Time end);
/// Gives the `server` of each scripted operation its id, once the servers are known.
void resolve_listed_servers(const Cursor& workload, WorkloadConfig& config, const NodeNames& names);

inline constexpr Choice<Asks> kAsks[] = {
    {"any", Asks::kAny, "the server that responded last, regardless of distance"},
    {"near", Asks::kNear, "the nearest server, until it stops responding"},
    {"each", Asks::kEach, "the next server in round-robin order, for every operation"},
};
inline constexpr Choice<TxnModel> kTxnModels[] = {
    {"list-append", TxnModel::kListAppend, "appends to lists, and reads of whole lists"},
    {"rw-register", TxnModel::kRwRegister, "writes and reads of registers"},
};

template <class F>
void fields(F& f, KvMix& mix) {
  f("read", mix.read, "fraction of reads");
  f("write", mix.write, "fraction of writes");
  f("cas", mix.cas, "fraction of compare-and-set operations");
  f("delete", mix.deletion, "fraction of deletes, which set a key to nil");
}

template <class F>
void fields(F& f, RateStep& step) {
  f("from", step.from, "start time of this rate", Need::kRequired);
  f("rate", step.millihertz, "total operation rate of all clients", RateForm{}, Need::kRequired);
}

/// Reads, or describes, a key by the type of what it fills.
template <class F>
struct WorkloadFieldVisitor {
  F& f;
  const WorkloadField& field;
  WorkloadConfig& config;

  template <class T>
  void operator()(WorkloadField::In<T> member) const {
    T& out = member(config);
    if constexpr (std::integral<T>) {
      f(field.name, out, field.about, IntegerForm{field.least, field.most});
    } else if constexpr (std::same_as<T, KvMix>) {
      f(field.name, out, field.about, MixForm{});
    } else if constexpr (std::same_as<T, Asks>) {
      f(field.name, out, field.about, ChoiceForm<Asks>{kAsks, field.name});
    } else if constexpr (std::same_as<T, TxnModel>) {
      f(field.name, out, field.about, ChoiceForm<TxnModel>{kTxnModels, field.name});
    } else if constexpr (std::same_as<T, std::shared_ptr<const workflow::Workflow>>) {
      f(field.name, out, field.about, WorkflowForm{});
    } else if constexpr (std::same_as<T, std::shared_ptr<const calls::ServiceGraph>>) {
      f(field.name, out, field.about, ServicesForm{});
    } else if constexpr (std::same_as<T, CommandLine>) {
      f(field.name, out, field.about, WordsForm{static_cast<WordList>(field.least)});
    } else if constexpr (std::same_as<T, WorkloadConfig>) {
      f(field.name, out, field.about, DistributionForm{});
    } else {
      f(field.name, out, field.about);
    }
  }
};

/// The keys of `kind`, as its row has them; of all kinds where it is null.
template <class F>
void own_fields(F& f, WorkloadConfig& config, const Workload* kind) {
  for (const Workload* workload : all_workloads()) {
    if (kind != nullptr && kind != workload) continue;
    for (const WorkloadField& field : workload->fields) {
      std::visit(WorkloadFieldVisitor<F>{f, field, config}, field.member);
    }
    config.settings.resize(workload->parameters.size());
    for (std::size_t i = 0; i < config.settings.size(); ++i) {
      const Parameter& p = workload->parameters[i];
      std::string about(p.about);
      // A default that depends on other keys is part of the description.
      if (about.find("(default: ") == about.npos)
        about += fmt::format(" (default: {})", to_text(p, p.initial));
      f(p.name, config.settings[i], about, SettingForm{&p});
    }
  }
}

template <class F>
void workload_fields(F& f, WorkloadConfig& config, const Workload* kind) {
  f("clients", config.clients,
    "number of clients, each on its own node, named c1, c2, ... (default: 8)",
    IntegerForm{1, 1'000'000});
  f("rate", config,
    "total operation rate of all clients, regardless of responses (open loop): a rate, a list of "
    "rates with start times, or a ramp (default: closed loop, in which each client waits for its "
    "response)",
    RatesForm{});
  f("arrivals", config.arrivals, "with `rate`: arrival process (default: poisson)",
    ChoiceForm<Arrivals>{kArrivals});
  f("hot_client_factor", config.busiest,
    "with `rate`: rate of the first client as a multiple of each other client's rate (default: 1)",
    IntegerForm{1, 1'000'000});
  f("think_time", config.think, "without `rate`: think time after each response (default: 0s)");
  // A plugin's workload may have settings of these names.
  if (kind == nullptr || std::ranges::count(kind->parameters, "burst", &Parameter::name) == 0) {
    f("burst", config.burst,
      "without `rate`: all clients save up their think time, and then each does this many "
      "operations at once (default: 1)",
      IntegerForm{1, 1'000});
  }
  if (kind == nullptr || std::ranges::count(kind->parameters, "servers", &Parameter::name) == 0) {
    f("servers", config.server_names,
      "with real servers: the services or servers that clients call (default: all); in a design: "
      "the component that they call (default: the first)",
      NamesForm{});
  }
  own_fields(f, config, kind);
  if (kind == nullptr || kind == &kKvWorkload || kind == &kTxnWorkload || kind == &kBankWorkload ||
      kind == &kBroadcastWorkload || kind == &kLookupWorkload || kind == &kWorkflowWorkload) {
    f("value_size", config.value_size,
      "size of each value in a model's messages and on its disks (default: 8B)",
      SizeForm{sizeof(kv::Value), 16 << 20});
  }
  if (kind == nullptr || std::ranges::count(kind->parameters, "groups", &Parameter::name) == 0) {
    f("groups", config,
      "groups of clients with their own regions and load; an alternative to `clients`",
      detail::ClientGroupsForm{});
  }
  f("operations", config,
    "maximum number of operations, or a list of scripted operations to run instead of random ones",
    OperationsForm{});
  f("timeout", config.timeout,
    "time without a response after which the outcome of an operation is unknown (default: 1s)",
    DurationForm{1_ns});
  if (kind != nullptr && kind->asks_once) return;
  f("retry", config.retry,
    "time without a response after which the client retries on another server, or on the same one "
    "if no other can respond; a response to any attempt is accepted until the timeout (default: "
    "one fifth of the "
    "timeout)",
    DurationForm{WorkloadConfig::kLeastRetry});
  if (kind == nullptr || std::ranges::count(kind->parameters, "backoff", &Parameter::name) == 0) {
    f("backoff", config.backoff,
      "first and longest pause that is added to `retry` once all servers were tried; it doubles "
      "each round, with a jitter of 20% (default: from half of `retry`, but at most a tenth of the "
      "timeout, to the timeout; for scripted operations, 0s)",
      RangeForm{Duration{}, 3'600_s});
  }
  if (kind == nullptr ||
      std::ranges::count(kind->parameters, "retry_budget", &Parameter::name) == 0) {
    f("retry_budget", config.retry_budget,
      "largest fraction of a client's open operations that it has retried, but at least 3 "
      "(default: 20%; no limit for sagas, or with `backoff: 0s`)");
  }
}

}  // namespace seedbed
