// Makes a Recording of a disk, and keeps its Mirror up to date, for as long as it exists.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>

#include "sim/programs/tracer/crash_states/mirror.h"
#include "sim/programs/tracer/crash_states/recording.h"

namespace seedbed::tracer::crash {

class Recorder final : public DiskObserver {
 public:
  enum class Detail : std::uint8_t {
    kFiles,  // It only updates the mirror.
    kCalls,
    kEverything,  // Also the stack of each call, and the stores between two syncs.
  };

  /// The mirror must be new, or just updated.
  Recorder(DiskFiles& files, Mirror& mirror, Detail detail);
  Recorder(const Recorder&) = delete;
  Recorder& operator=(const Recorder&) = delete;
  ~Recorder() override { files_.disk().observer = nullptr; }

  /// Makes the oldest calls durable, until the others take no more than this much memory.
  void shorten_to(std::uint64_t bytes);
  /// Lets later syncs cover the asynchronous writes that a killed program has left in flight.
  void end_requests() { in_flight_.clear(); }
  /// No program may be running, and nothing may follow.
  Recording finish();
  std::size_t calls() const { return recording_.calls.size(); }
  std::uint64_t bytes() const { return bytes_; }
  /// Whether it has spent so long on mappings that it now compares them only at syncs and writes.
  bool neglects_stores() const { return compared_bytes_ > std::uint64_t{1} << 30; }

  std::function<std::size_t()> printed = [] { return 0; };
  /// The writes so far that have needed a new block, and the one that finds the disk full.
  std::size_t allocations = 0;
  std::optional<std::size_t> refused_allocation;
  PageGuard guard;

  void before_write(const std::string& path, std::uint64_t inode, os::Extent bytes) override;
  void before_resize(const std::string& path, std::uint64_t inode, std::uint64_t size) override;
  void before_punch(const std::string& path, std::uint64_t inode, os::Extent bytes) override;
  void before_map(const std::string& path, std::uint64_t inode) override;
  bool refuses_space(const std::string& path, std::uint64_t inode, bool fits_in_part) override;
  void renew(std::uint64_t inode) override { ids_.erase(inode); }
  void after_name(NameChange change, const std::string& path, const std::string& source) override;
  void after_status(const std::string& path) override;
  void after_copy(const std::string& path) override;
  void after_damage(std::uint64_t inode, std::uint64_t offset, std::string_view bytes) override;
  void begin_sync(ChangeNumber number, const SyncScope& scope) override;
  void end_sync(ChangeNumber number, const SyncScope& scope, bool has_failed) override;
  void set_in_flight(std::uint64_t request, bool is_in_flight) override;
  void look_for_stores() override;
  std::multimap<std::uint64_t, std::uint64_t> guarded_pages() const override;
  void after_store(std::uint64_t inode, os::Extent bytes) override {
    stored_[inode].push_back(bytes);
  }
  void on_fatal_signal() override { recording_.fatal_signals.push_back(calls()); }

 private:
  using Kind = DiskCall::Kind;

  FileId file_of(std::uint64_t inode, const std::string& real);
  DiskCall::Name name_of(const std::string& real);
  void add(DiskCall call);
  void complete_last_call();
  void find_stores(std::uint64_t inode, os::Extent bytes = {0, UINT64_MAX});
  void find_all_stores();
  void forget_mapping_without_name(FileId file);

  DiskFiles& files_;
  Mirror& mirror_;
  Detail detail_;
  Recording recording_;
  std::vector<std::string> paths_;                  // The latest name of each file.
  std::map<std::uint64_t, FileId> ids_;             // By real inode.
  std::map<std::uint64_t, os::Descriptor> mapped_;  // Likewise.
  std::map<ChangeNumber, DiskCall> syncs_;          // Those that have begun.
  std::map<std::uint64_t, std::size_t> in_flight_;  // The call of each asynchronous request.
  std::map<std::uint64_t, std::vector<os::Extent>>
      stored_;  // By real inode, until they are compared.
  os::Descriptor
      written_;  // The file of the last call, if that is a write whose data is still unread.
  std::uint64_t bytes_ = 0, compared_bytes_ = 0;
};

}  // namespace seedbed::tracer::crash
