// An object store with conditional writes and listing, after Amazon S3's general purpose buckets.
// An ETag depends only on the content, so it comes back if an object gets an earlier content again.
// It has no versions, and no 409 for concurrent writes: one of them comes first.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/base/describe.h"

namespace seedbed::stock {

enum class ObjectStatus : std::uint8_t { kOk, kNotFound, kPreconditionFailed };
constexpr std::string_view name_of(ObjectStatus status) {
  if (status == ObjectStatus::kOk) return "ok";
  return status == ObjectStatus::kNotFound ? "not_found" : "precondition_failed";
}

template <class Body = std::string>
struct ObjectStore {
  using ETag = std::uint64_t;

  struct Object {
    std::optional<Body> body;
    ETag etag = 0;
  };
  struct Stored {
    ObjectStatus status = ObjectStatus::kOk;
    ETag etag = 0;  // Only a successful write has one.
  };
  struct Listing {
    std::vector<std::string> keys;  // In lexicographic order.
    bool is_truncated = false;
  };

  struct GetObject {
    std::string key;
  };
  struct PutObject {
    std::string key;
    Body body{};
    bool if_none_match = false;  // The key must not exist.
    std::optional<ETag> if_match = {};
  };
  struct DeleteObject {
    std::string key;
  };
  struct ListObjects {
    std::string prefix;
    std::string start_after = {};
    std::uint32_t max_keys = 1'000;
  };
  using Operation = std::variant<GetObject, PutObject, DeleteObject, ListObjects>;

  std::map<std::string, Object> objects;

  Object apply(const GetObject& get) const {
    const auto found = objects.find(get.key);
    return found == objects.end() ? Object{} : found->second;
  }
  Stored apply(const PutObject& put) {
    const auto found = objects.find(put.key);
    const bool exists = found != objects.end();
    if (put.if_match && !exists) return {ObjectStatus::kNotFound};
    if (exists && (put.if_none_match || (put.if_match && *put.if_match != found->second.etag)))
      return {ObjectStatus::kPreconditionFailed};
    const ETag etag = Digester(hash_text("etag"))("", put.body).hash();
    objects[put.key] = {put.body, etag};
    return {ObjectStatus::kOk, etag};
  }
  /// It succeeds for a key that does not exist, too.
  void apply(const DeleteObject& del) { objects.erase(del.key); }
  Listing apply(const ListObjects& list) const {
    Listing listing;
    auto at = list.start_after < list.prefix ? objects.lower_bound(list.prefix)
                                             : objects.upper_bound(list.start_after);
    for (; at != objects.end() && at->first.starts_with(list.prefix); ++at) {
      if (listing.keys.size() == list.max_keys) return listing.is_truncated = true, listing;
      listing.keys.push_back(at->first);
    }
    return listing;
  }
};

}  // namespace seedbed::stock
