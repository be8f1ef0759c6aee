// The requests that `seedbed new app` drafts from an OpenAPI document or a HAR file.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <vector>

namespace seedbed::cli::drafts {

using Json = nlohmann::ordered_json;
using Fields = std::vector<std::pair<std::string, std::string>>;

/// A string of a JSON body that begins with this is written without its quotes.
inline constexpr std::string_view kBare = "@bare@";

struct Entry {  // NOLINT(bugprone-exception-escape): the check misreads the constructor of JSON
  /// In the format of Hurl, with a comment for each guess.
  std::string text() const;

  std::string method, target;  // The target follows {{base}}.
  Fields headers = {}, query = {}, form = {};
  bool is_multipart = false, has_user = false;
  Json json = {};
  std::string raw_body = {}, status = {};
  std::map<std::string, std::string> captures = {};
  std::vector<std::string> guesses = {};
};

struct Draft {
  std::string url;  // Where the source says that the application is.
  std::vector<Entry> setup, login, requests, verify;
  std::vector<Entry> others;  // Further creating requests, each followed by its reading one.
  std::map<std::string, std::string> unfilled;  // What each variable is that the user must fill in.
  std::vector<std::string> notes;
  std::set<std::string> redirects;  // The paths to which the login and later writes have led.
};

/// Reads OpenAPI 2 or 3, or HAR, as JSON or YAML. It throws BadInput, like the two below.
Draft draft_from(const std::string& file);
Draft draft_from_openapi(const Json& document);
Draft draft_from_har(const Json& entries);

/// It drops what is nested very deeply.
Json parse_json(const std::string& text, bool throws = false);
/// These return null or "" if the value has no such member.
const Json& member(const Json& value, const std::string& name);
std::string text_in(const Json& value, const std::string& name);
/// A string has no quotes.
std::string text_of(const Json& value);
/// Replaces what cannot be part of the name of a variable.
std::string variable_name(std::string text);
std::string json_query(const std::string& pointer);

}  // namespace seedbed::cli::drafts
