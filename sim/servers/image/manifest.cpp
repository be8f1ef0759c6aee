#include "sim/servers/image/manifest.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>

#include "sim/external/base/rooted_path.h"
#include "sim/servers/image/archive.h"

namespace seedbed::external {

namespace {

using Json = nlohmann::json;

std::string part_of(const std::string& folder, const std::string& name) {
  const std::optional<std::string> real = find_rooted(folder, name);
  if (!real || !std::filesystem::is_regular_file(*real)) throw ImageError("it lacks " + name);
  return *real;
}

std::string blob_of(const std::string& folder, const Json& descriptor) {
  std::string digest = descriptor.at("digest");
  std::ranges::replace(digest, ':', '/');
  return part_of(folder, "blobs/" + digest);
}

Json document_in(const std::string& file) {
  constexpr std::uint64_t kLargestDocument = 16 << 20;
  if (std::filesystem::file_size(file) > kLargestDocument) {
    throw ImageError("it has a JSON document of more than 16 MiB");
  }
  return Json::parse(std::ifstream(file));
}

/// A missing key and null mean the same.
template <class T>
T field(const Json& object, const char* key) {
  return object.contains(key) && !object[key].is_null() ? object[key].get<T>() : T{};
}

bool is_for_this_platform(const Json& platform) {
  return field<std::string>(platform, "os") == "linux" &&
         field<std::string>(platform, "architecture") == "amd64";
}

/// Adds the manifests that an index leads to. `visited` holds the blobs that were read.
void find_manifests(const std::string& folder, const Json& index, std::set<std::string>& visited,
                    std::vector<ImageParts>& found) {
  constexpr std::size_t kMostManifests = 100;
  for (const Json& entry : index.at("manifests")) {
    if (entry.contains("platform") && !is_for_this_platform(entry["platform"])) continue;
    const std::string blob = blob_of(folder, entry);
    if (!visited.insert(blob).second) continue;
    if (visited.size() > kMostManifests) throw ImageError("it has more than 100 manifests");
    const Json document = document_in(blob);
    if (document.contains("manifests")) {
      find_manifests(folder, document, visited, found);
      continue;
    }
    ImageParts& parts = found.emplace_back(ImageParts{blob_of(folder, document.at("config")), {}});
    for (const Json& layer : document.at("layers")) parts.layers.push_back(blob_of(folder, layer));
  }
}

std::vector<ImageParts> images_in(const std::string& folder) {
  std::vector<ImageParts> found;
  if (find_rooted(folder, "manifest.json")) {
    for (const Json& image : document_in(part_of(folder, "manifest.json"))) {
      ImageParts& parts = found.emplace_back(ImageParts{part_of(folder, image.at("Config")), {}});
      for (const Json& layer : image.at("Layers")) parts.layers.push_back(part_of(folder, layer));
    }
  } else if (find_rooted(folder, "index.json")) {
    std::set<std::string> visited;
    find_manifests(folder, document_in(part_of(folder, "index.json")), visited, found);
  } else {
    throw ImageError("it has neither index.json nor manifest.json; use `docker save` to write it");
  }
  return found;
}

auto with_json_errors(auto read) {
  try {
    return read();
  } catch (const Json::exception& error) {
    throw ImageError(fmt::format("it has an invalid JSON document: {}", error.what()));
  }
}

}  // namespace

ImageParts parts_of_image(const std::string& folder) {
  const std::vector<ImageParts> found = with_json_errors([&] { return images_in(folder); });
  if (found.size() == 1) return found[0];
  throw ImageError(fmt::format("expected one image for linux/amd64, found {}", found.size()));
}

ImageConfig read_image_config(const std::string& file) {
  using Words = std::vector<std::string>;
  return with_json_errors([&] {
    Json document = document_in(file);
    if (!is_for_this_platform(document)) {
      throw ImageError(fmt::format("expected an image for linux/amd64, got one for {}/{}",
                                   field<std::string>(document, "os"),
                                   field<std::string>(document, "architecture")));
    }
    Json& config = document["config"];
    const auto time_of = [&](const char* key) {
      return std::clamp(Duration(field<std::int64_t>(config["Healthcheck"], key)), 0_s, 86'400_s);
    };
    return ImageConfig{field<Words>(config, "Entrypoint"),
                       field<Words>(config, "Cmd"),
                       field<Words>(config, "Env"),
                       field<Words>(config["Healthcheck"], "Test"),
                       field<std::string>(config, "User"),
                       field<std::string>(config, "WorkingDir"),
                       field<std::string>(config, "StopSignal"),
                       {time_of("Interval"), time_of("StartPeriod"), time_of("StartInterval"),
                        field<std::uint32_t>(config["Healthcheck"], "Retries")},
                       time_of("Timeout")};
  });
}

}  // namespace seedbed::external
