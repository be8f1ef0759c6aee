#include "sim/programs/servers/image/manifest.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>

#include "sim/programs/os/rooted_path.h"
#include "sim/programs/servers/image/archive.h"
#include "sim/programs/servers/image/tool.h"

namespace seedbed::servers {

namespace {

using Json = nlohmann::json;

std::string part_of(const std::string& folder, const std::string& name) {
  const std::optional<std::string> real = os::find_rooted(folder, name);
  if (!real || !std::filesystem::is_regular_file(*real)) throw ImageError("it lacks " + name);
  return *real;
}

Blob blob_of(const std::string& folder, const Json& descriptor) {
  const std::string digest = descriptor.at("digest");
  std::string path = "blobs/" + digest;
  std::ranges::replace(path, ':', '/');
  return {part_of(folder, path), digest};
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

/// "docker.io/library/redis" and "redis:latest" are the same name.
std::string plain_name(std::string name) {
  for (const std::string_view prefix : {"docker.io/", "library/", "localhost/"}) {
    if (name.starts_with(prefix)) name.erase(0, prefix.size());
  }
  return name.find(':', name.rfind('/') + 1) == name.npos ? name + ":latest" : name;
}

struct ListedImage {
  ImageParts parts;
  std::set<std::string> names;
};

/// Of the images for several platforms or variants, the first one that fits is meant. Indexes also
/// list attachments, and may lack the blobs of other platforms.
std::optional<ImageParts> first_image_of(const std::string& folder, const Json& entry,
                                         int& budget) {
  if (entry.contains("platform") && !is_for_this_platform(entry["platform"])) return std::nullopt;
  if (--budget < 0) throw ImageError("it has more than 1000 manifests");
  const Blob blob = blob_of(folder, entry);
  verified_digest(blob);
  const Json document = document_in(blob.file);
  if (document.contains("manifests")) {
    for (const Json& inner : document["manifests"]) {
      if (std::optional<ImageParts> found = first_image_of(folder, inner, budget)) return found;
    }
    return std::nullopt;
  }
  const auto type = field<std::string>(document.at("config"), "mediaType");
  if (document.contains("artifactType") || (!type.empty() && !type.contains(".image.")))
    return std::nullopt;
  ImageParts parts = {blob_of(folder, document.at("config")), {}};
  for (const Json& layer : document.at("layers")) parts.layers.push_back(blob_of(folder, layer));
  return parts;
}

std::vector<ListedImage> images_of_layout(const std::string& folder) {
  std::vector<ListedImage> found;
  int budget = 1'000;
  const Json index = document_in(part_of(folder, "index.json"));
  for (const Json& entry : index.at("manifests")) {
    std::set<std::string> names;
    for (const char* key : {"io.containerd.image.name", "org.opencontainers.image.ref.name"}) {
      const auto name = field<std::string>(field<Json>(entry, "annotations"), key);
      if (!name.empty() && names.empty()) names.insert(plain_name(name));
    }
    if (std::ranges::count(found, names, &ListedImage::names) > 0 && entry.contains("platform"))
      continue;
    if (auto parts = first_image_of(folder, entry, budget)) found.push_back({*parts, names});
  }
  return found;
}

/// The older format names a blob by its path, and the configuration has the digests of plain
/// layers.
std::vector<ListedImage> images_of_manifest(const std::string& folder) {
  const auto blob_at = [&](const std::string& path, const std::string& otherwise) {
    constexpr std::string_view kBlobs = "blobs/sha256/";
    const std::string stem = std::filesystem::path(path).stem();
    const bool is_digest =
        path.starts_with(kBlobs) || (stem.size() == 64 && path.ends_with(".json"));
    return Blob{part_of(folder, path), is_digest ? "sha256:" + stem : otherwise};
  };
  std::vector<ListedImage> found;
  for (const Json& image : document_in(part_of(folder, "manifest.json"))) {
    ListedImage& added = found.emplace_back(ListedImage{{blob_at(image.at("Config"), ""), {}}, {}});
    auto digests = field<std::vector<std::string>>(
        field<Json>(document_in(added.parts.config.file), "rootfs"), "diff_ids");
    digests.resize(image.at("Layers").size());
    for (const std::string layer : image.at("Layers")) {
      const std::string& digest = digests[added.parts.layers.size()];
      added.parts.layers.push_back(blob_at(layer, layer.ends_with(".tar") ? digest : ""));
    }
    for (const std::string& tag : field<std::vector<std::string>>(image, "RepoTags"))
      added.names.insert(plain_name(tag));
  }
  return found;
}

/// An engine on another platform lists only that one in manifest.json.
std::vector<ListedImage> images_in(const std::string& folder) {
  const bool has_index = os::find_rooted(folder, "index.json").has_value();
  if (!os::find_rooted(folder, "manifest.json")) {
    if (has_index) return images_of_layout(folder);
    throw ImageError("it has neither index.json nor manifest.json; use `docker save` to write it");
  }
  const std::vector<ListedImage> found = images_of_manifest(folder);
  const bool has_other_platform = std::ranges::any_of(found, [](const ListedImage& image) {
    return !is_for_this_platform(document_in(image.parts.config.file));
  });
  return has_index && has_other_platform ? images_of_layout(folder) : found;
}

auto with_json_errors(auto read) {
  try {
    return read();
  } catch (const Json::exception& error) {
    throw ImageError(fmt::format("it has an invalid JSON document: {}", error.what()));
  }
}

}  // namespace

std::string verified_digest(const Blob& blob) {
  if (blob.digest.empty()) return digest_of_file(blob.file);
  if (digest_of_file(blob.file, blob.digest.substr(0, blob.digest.find(':'))) == blob.digest)
    return blob.digest;
  throw ImageError(fmt::format("it is damaged: its part {:.19} has another digest", blob.digest));
}

ImageParts parts_of_image(const std::string& folder, const std::string& name) {
  const std::vector<ListedImage> found = with_json_errors([&] { return images_in(folder); });
  const std::string wanted = plain_name(name.substr(0, name.find('@')));
  std::set<std::string> names, configs;
  for (const ListedImage& image : found) {
    if (!name.empty() && image.names.contains(wanted)) return image.parts;
    names.insert(image.names.begin(), image.names.end());
    configs.insert(image.parts.config.file);
  }
  if (name.empty() && configs.size() == 1) return found[0].parts;
  const std::string others = names.empty() ? "" : fmt::format(": {}", fmt::join(names, ", "));
  if (!name.empty())
    throw ImageError(fmt::format("it has no such image, but {}{}", configs.size(), others));
  throw ImageError(fmt::format("expected one image for linux/amd64, found {}{}{}", configs.size(),
                               others,
                               names.empty() ? "" : "; append #NAME to the path to choose one"));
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
    Words volumes;
    for (const auto& volume : config["Volumes"].items()) volumes.push_back(volume.key());
    return ImageConfig{field<Words>(config, "Entrypoint"),
                       field<Words>(config, "Cmd"),
                       field<Words>(config, "Env"),
                       field<Words>(config["Healthcheck"], "Test"),
                       field<std::string>(config, "User"),
                       field<std::string>(config, "WorkingDir"),
                       field<std::string>(config, "StopSignal"),
                       {time_of("Interval"), time_of("StartPeriod"), time_of("StartInterval"),
                        field<std::uint32_t>(config["Healthcheck"], "Retries")},
                       time_of("Timeout"),
                       volumes};
  });
}

}  // namespace seedbed::servers
