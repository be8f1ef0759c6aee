// The keys of a service that have several spellings in the Compose specification.
#pragma once

#include <vector>

#include "sim/programs/servers/spec/application.h"
#include "sim/scenario/forms/forms.h"

namespace seedbed::servers {

inline constexpr Choice<RestartPolicy> kRestartPolicies[] = {
    {"always", RestartPolicy::kAlways, "it is started again after every exit"},
    {"unless-stopped", RestartPolicy::kAlways, "the same"},
    {"on-failure", RestartPolicy::kOnFailure, "it is a job, which is repeated until it succeeds"},
    {"no", RestartPolicy::kNo, "it is a job, which must succeed"}};

inline constexpr Choice<Dependency::Condition> kConditions[] = {
    {"service_started", Dependency::Condition::kStarted, "it has been started"},
    {"service_healthy", Dependency::Condition::kHealthy, "its health check has passed"},
    {"service_completed_successfully", Dependency::Condition::kCompleted,
     "it has exited with code 0"}};
inline constexpr ChoiceForm<Dependency::Condition> kConditionForm = {kConditions, "condition"};

inline constexpr std::pair<std::string_view, tracer::Mount::Kind> kMountKeys[] = {
    {"disk", tracer::Mount::Kind::kVolume},
    {"mounts", tracer::Mount::Kind::kBind},
    {"files", tracer::Mount::Kind::kText},
    {"tmpfs", tracer::Mount::Kind::kTmpfs},
    {"shared", tracer::Mount::Kind::kShared}};

inline constexpr NameForm kHostNameForm = {"-_.", false, true, "a host name"};

/// `[db, queue]`, or `{ db: { condition: service_healthy } }`, or `{ db: service_healthy }`.
struct DependenciesForm {
  void read(const Cursor& at, std::vector<Dependency>& out) const;
  Shape shape() const;
};

/// A command, `[CMD, ...]`, `[CMD-SHELL, ...]`, `[NONE]`, or a map with one of these as `test`.
struct HealthCheckForm {
  bool is_in_image = false;
  void read(const Cursor& at, HealthCheck& out) const;
  Shape shape() const;
};

/// `{ POST /charges: '201 {"paid": true}' }`, which becomes options of the stub.
struct ResponsesForm {
  void read(const Cursor& at, std::vector<std::string>& out) const;
  Shape shape() const { return {.kind = Shape::Kind::kMap, .open = true}; }
};

}  // namespace seedbed::servers
