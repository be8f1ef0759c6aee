// Translates a Compose file or a Procfile into services. Each key of the file is translated,
// refused with its name, or listed in a note as having no effect.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sim/programs/servers/spec/service_draft.h"
#include "sim/protocol/protocol.h"
#include "sim/scenario/keys/compose_form.h"

namespace seedbed::compose {

/// In the order in which Compose looks for them.
inline constexpr const char* kDefaultNames[] = {"compose.yaml", "compose.yml", "docker-compose.yml",
                                                "docker-compose.yaml"};

struct Project {
  /// A change by the scenario that avoids a refusal.
  struct Repair {
    std::string service;
    std::string key;  // The one to remove. If it is empty, the service is left out.
    std::string reason;
  };

  /// The places of the services point into this, so later rules report their errors in the file.
  struct Document {
    Errors errors;
    ReadContext context = {errors, ""};
    YamlNode root = {};
  };

  /// With errors, the rest is incomplete.
  bool has_errors() const { return document && !document->errors.none(); }
  std::vector<ScenarioError> take_errors() const {
    return document ? document->errors.take() : std::vector<ScenarioError>{};
  }

  std::unique_ptr<Document> document;
  std::vector<servers::ServiceDraft> services;  // The paths of the host's files are absolute.
  std::set<std::pair<std::string, int>> ports;  // The TCP ports that each service declares.
  std::set<std::string> notes;                  // What a user should know about the translation.
  std::vector<ScenarioError> warnings;  // The notes about parts of this file that have no effect.
  std::vector<std::string> files;       // Those that were read.
  std::vector<Repair> repairs;
};

/// Returns the first file of COMPOSE_FILE, in the shell or in the `.env` of this folder, or "".
std::string first_listed_file(const std::string& folder, const Protocol& protocol);

/// A service whose name is a selector of the protocol gets another one, and keeps it as an alias.
Project read_project(const detail::ComposeKey& key, const Protocol& protocol);
Project read_project(const std::string& file, const Protocol& protocol);

}  // namespace seedbed::compose
