// A service while it is read: from a Compose file, from an entry of `groups`, or from both.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/programs/servers/spec/application.h"
#include "sim/scenario/forms/cursor.h"

namespace seedbed::servers {

struct CatalogueService;

struct ServiceDraft {
  bool has(const std::string& key) const { return places.contains(key); }
  /// Returns where this key of a group, or else the service, was given.
  const Cursor& at(const std::string& key = "") const { return places.at(has(key) ? key : ""); }
  void given(const std::string& key, const Cursor& at) { places.insert_or_assign(key, at); }

  ServiceSpec service;
  Container container;  // It is used only if it has an image.
  const CatalogueService* like = nullptr;
  CommandLine init;
  std::vector<std::string> responses;    // As options of the stub.
  std::map<std::string, Cursor> places;  // The key "" is the service itself.
  std::string region = {};
};

/// Applies the defaults and the rules between keys and services, and assigns the nodes.
Application application_from(std::vector<ServiceDraft> drafts, bool has_default_command,
                             std::uint32_t most_nodes);
/// Returns the entries of `groups` that describe these services of a Compose file.
YamlNode groups_from(const std::vector<ServiceDraft>& drafts);

}  // namespace seedbed::servers
