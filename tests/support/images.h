// Writes tar archives for tests byte by byte, so that they can hold what no honest tool would
// produce.
#pragma once

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <numeric>
#include <string>
#include <vector>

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

}  // namespace seedbed::testing
