// Writes tar archives, OCI layouts and `docker save` archives for tests. The archives are written
// byte by byte, so that they can hold what no honest tool would produce.
#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <fstream>
#include <numeric>
#include <string>
#include <vector>

#include "sim/servers/image/tool.h"

namespace seedbed::testing {

struct TarEntry {
  enum Type : char { kFile = '0', kHardLink = '1', kLink = '2', kDevice = '3', kFolder = '5' };
  std::string path;
  std::string text = {};  // The contents, or the target of a link.
  Type type = kFile;
  unsigned mode = 0755;
};

inline std::string tar_of(const std::vector<TarEntry>& entries) {
  std::string archive;
  for (const auto& [path, text, type, mode] : entries) {
    const std::string data = type == TarEntry::kFile ? text : "";
    std::string header(512, '\0');
    const auto set = [&](std::size_t at, const std::string& s) { header.replace(at, s.size(), s); };
    set(0, path);
    set(100, fmt::format("{:07o}", mode));
    set(124, fmt::format("{:011o}", data.size()));
    set(136, fmt::format("{:011o}", 1'600'000'000));
    set(148, std::string(8, ' ') + static_cast<char>(type) + (type == TarEntry::kFile ? "" : text));
    set(257, std::string("ustar\0"
                         "00",
                         8));
    const auto add = [](unsigned sum, char c) { return sum + static_cast<unsigned char>(c); };
    set(148, fmt::format("{:07o}", std::accumulate(header.begin(), header.end(), 0U, add)));
    archive += header + data + std::string((512 - data.size() % 512) % 512, '\0');
  }
  return archive + std::string(1024, '\0');
}

inline void write_bytes(const std::filesystem::path& file, const std::string& bytes) {
  std::filesystem::create_directories(file.parent_path());
  std::ofstream(file, std::ios::binary) << bytes;
}

/// `config` is the JSON object with Entrypoint, Cmd and so on.
inline std::string image_config(const std::string& config, const std::string& machine = "amd64") {
  return fmt::format(R"({{"architecture": "{}", "os": "linux", "config": {}}})", machine, config);
}

inline std::string docker_archive(const std::string& config,
                                  const std::vector<std::string>& layers) {
  std::vector<TarEntry> entries = {{"config.json", config}};
  std::vector<std::string> names;
  for (const std::string& layer : layers) {
    entries.push_back({fmt::format("{}/layer.tar", names.size()), layer});
    names.push_back('"' + entries.back().path + '"');
  }
  entries.push_back(
      {"manifest.json",
       fmt::format(R"([{{"Config": "config.json", "Layers": [{}]}}])", fmt::join(names, ", "))});
  return tar_of(entries);
}

/// As in a registry, its index also lists another platform and a variant, whose blobs are absent.
inline void write_oci_layout(const std::string& folder, const std::string& config,
                             const std::vector<std::string>& layers) {
  const auto blob = [&](const std::string& bytes, const std::string& more = "") {
    const std::string blobs = folder + "/blobs/sha256/";
    write_bytes(blobs + "new", bytes);
    const std::string digest = external::digest_of_file(blobs + "new");
    std::filesystem::rename(blobs + "new", blobs + digest.substr(digest.find(':') + 1));
    return fmt::format(R"({{"digest": "{}"{}}})", digest, more);
  };
  std::string list;
  for (const std::string& layer : layers) list += (list.empty() ? "" : ", ") + blob(layer);
  const std::string manifest =
      blob(R"({"config": )" + blob(config) + R"(, "layers": [)" + list + "]}",
           R"(, "platform": {"os": "linux", "architecture": "amd64"})");
  const std::string other =
      R"({"digest": "sha256:f", "platform": {"os": "linux", "architecture": "arm64"}})";
  const std::string variant =
      R"({"digest": "sha256:e", "platform": {"os": "linux", "architecture": "amd64"}})";
  const std::string index =
      blob(R"({"manifests": [)" + other + ", " + manifest + ", " + variant + "]}");
  write_bytes(folder + "/index.json", R"({"manifests": [)" + index + "]}");
}

}  // namespace seedbed::testing
