// The files through which Antithesis's SDKs report assertions and events. Each SDK truncates its
// file when a process starts, so the tracer leads all of them to one that can only be appended to.
// It also appends what programs report elsewhere (../syscalls/sdk_reports.h).
#pragma once

#include <cstdint>
#include <string>

namespace seedbed::tracer {

/// The paths that programs see.
inline constexpr const char* kSdkFolder = "/.seedbed/antithesis";
inline constexpr const char* kSdkFile = "/.seedbed/antithesis/sdk.jsonl";
inline constexpr const char* kSdkLibrary = "/usr/lib/libvoidstar.so";  // ../preload/voidstar.cpp
/// A script that asks for a period without faults, by the event kStopFaultsEvent.
inline constexpr const char* kStopFaultsScript = "/.seedbed/antithesis/stop_faults";
inline constexpr const char* kStopFaultsEvent = "seedbed_stop_faults";

/// `root` is a machine's real folder.
inline std::string sdk_output_path(const std::string& root) { return root + "/own/sdk_output"; }
void create_sdk_files(const std::string& root);

enum class Reports : std::uint8_t {
  kNo,
  kPossibly,    // Only its contents can tell.
  kYes,         // It is a file of JSON lines in kSdkFolder, which remains an ordinary file.
  kRedirected,  // It is kSdkFile.
};
/// Whether the file at this real path holds assertions or events.
Reports reports_in(const std::string& root, const std::string& real);

}  // namespace seedbed::tracer
