#include "sim/programs/tracer/machine/sdk_files.h"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>

namespace seedbed::tracer {

namespace {

std::string real_sdk_folder(const std::string& root) { return root + "/own/antithesis/"; }

}  // namespace

void create_sdk_files(const std::string& root) {
  namespace fs = std::filesystem;
  const std::string folder = real_sdk_folder(root);
  fs::create_directories(folder);
  std::ofstream(sdk_output_path(root)).flush();
  std::ofstream(folder + "sdk.jsonl").flush();
  std::ofstream(folder + "stop_faults") << fmt::format(
      "#!/bin/sh\necho \"{{\\\"{}\\\": ${{1:?seconds}}}}\" >>{}\n", kStopFaultsEvent, kSdkFile);
  fs::permissions(folder + "stop_faults", fs::perms::owner_exec, fs::perm_options::add);
}

Reports reports_in(const std::string& root, const std::string& real) {
  const std::string folder = real_sdk_folder(root);
  if (real == sdk_output_path(root) || real == folder + "sdk.jsonl") return Reports::kRedirected;
  if (!real.starts_with(folder))
    return real.ends_with(".jsonl") || real.ends_with(".json") ? Reports::kPossibly : Reports::kNo;
  return real.ends_with(".jsonl") || real == folder + "sdk.json" ? Reports::kYes
                                                                 : Reports::kPossibly;
}

}  // namespace seedbed::tracer
