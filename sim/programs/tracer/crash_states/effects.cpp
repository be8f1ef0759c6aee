#include "sim/programs/tracer/crash_states/effects.h"

#include <sys/stat.h>

#include <algorithm>
#include <map>
#include <optional>

namespace seedbed::tracer::crash {

namespace {

class EffectBuilder {
 public:
  EffectBuilder(const Recording& recording, const Rules& rules)
      : calls_(recording.calls), rules_(rules), disk_(recording.files), files_(disk_.size()) {}

  std::vector<Effect> build() {
    for (; now_ < calls_.size(); ++now_) {
      const DiskCall& call = calls_[now_];
      if (call.writes()) add_write(call);
      if (call.cuts()) add_cut(call);
      if (call.changes_names()) add_name(call);
      if (call.changes_status()) add_status(call);
      if (call.is_sync()) sync(call);
      apply_call(call, disk_);
    }
    return std::move(effects_);
  }

 private:
  using Kind = Effect::Kind;
  using Last = std::optional<EffectId>;
  struct File {
    std::map<std::uint64_t, Last> pages;
    std::vector<EffectId> cuts;
    Last cut, growth, name, status, time;
    /// Those that its sync may have to persist. For a folder, they include those of its entries.
    std::vector<EffectId> unsynced;
  };

  EffectId add(File& file, Kind kind, os::Extent bytes, std::initializer_list<Last> needs) {
    Effect& effect = effects_.emplace_back(Effect{kind, now_, bytes});
    for (const Last& need : needs) {
      if (need) effect.needs.push_back(*need);
    }
    file.unsynced.push_back(effects_.size() - 1);
    return effects_.size() - 1;
  }
  static Last only_if(bool condition, Last need) { return condition ? need : Last(); }
  /// A new time precedes the later entries, but follows none: within one tick of the kernel's
  /// clock, a write does not touch the journal at all.
  EffectId in_journal(EffectId id) {
    if (!rules_.has_journal) return id;
    std::ranges::copy(std::exchange(times_, {}), std::back_inserter(effects_[id].needs));
    if (journal_) effects_[id].needs.push_back(*journal_);
    journal_ = id;
    return id;
  }

  /// A page whose block a cut has freed gets a new one. Any other is overwritten where it is.
  EffectId add_data(const DiskCall& call, os::Extent part, Last need) {
    File& file = files_[call.file];
    const os::Extent whole = os::rounded_out(part, kPage);
    const auto cut = std::find_if(file.cuts.rbegin(), file.cuts.rend(), [&](EffectId id) {
      return effects_[id].bytes.from <= whole.from && whole.to <= effects_[id].bytes.to;
    });
    Last& page = file.pages[whole.from];
    page = add(file, Kind::kData, part, {page, need, cut == file.cuts.rend() ? Last() : *cut});
    return *page;
  }

  std::uint8_t changed_sectors(const DiskCall& call, os::Extent part) const {
    const DiskFile& old = *disk_[call.file];
    unsigned bits = 0;
    for (std::uint64_t at = part.from, end = 0; at < std::min(part.to, old.size); at = end) {
      end = std::min(part.to, at / kSector * kSector + kSector);
      if (!old.holds(at, std::string_view(call.data).substr(at - call.bytes.from, end - at)))
        bits |= 1U << at % kPage / kSector;
    }
    return static_cast<std::uint8_t>(bits);
  }

  void add_write(const DiskCall& call) {
    File& file = files_[call.file];
    file.time = times_.emplace_back(add(file, Kind::kTime, {}, {}));
    std::uint64_t size = disk_[call.file]->size;
    // The size on the disk follows the pages that are written back, even those before a new hole.
    const std::uint64_t gap_end = std::min(call.bytes.from, size + 2 * kPage);
    for (std::uint64_t end = size / kPage * kPage + kPage; end <= gap_end; end += kPage)
      file.growth = add(file, Kind::kGrowth, {std::exchange(size, end), end},
                        {file.growth, file.cut, file.time, journal_});
    for (std::uint64_t from = call.bytes.from; from < call.bytes.to;) {
      const os::Extent part = {from, std::min(call.bytes.to, from / kPage * kPage + kPage)};
      const EffectId page = add_data(call, part, only_if(rules_.copies_on_write, file.time));
      effects_[page].changed_sectors = changed_sectors(call, part);
      effects_[page].appends = part.to > size;
      from = part.to;
      if (part.to <= size) continue;
      file.growth = add(file, Kind::kGrowth, {std::exchange(size, part.to), part.to},
                        {file.growth, file.cut, file.time, journal_});
    }
  }

  void add_cut(const DiskCall& call) {
    File& file = files_[call.file];
    const std::uint64_t size = disk_[call.file]->size;
    const bool resizes = call.kind == DiskCall::Kind::kResize;
    const os::Extent bytes = {std::min(call.bytes.from, size),
                              resizes ? UINT64_MAX : call.bytes.to};
    file.cut = file.cuts.emplace_back(in_journal(add(file, Kind::kCut, bytes, {file.cut})));
    if (resizes && bytes.from == 0) file.growth.reset();
    const std::uint64_t first_page = std::min(os::rounded_out({0, bytes.from}, kPage).to, bytes.to);
    const std::uint64_t last_page = std::max(bytes.to / kPage * kPage, first_page);
    for (const os::Extent edge : {os::Extent{bytes.from, first_page}, {last_page, bytes.to}}) {
      if (edge.from >= std::min(edge.to, size)) continue;
      add_data(call, edge, only_if(rules_.copies_on_write, file.cut));
    }
  }

  void add_status(const DiskCall& call) {
    File& file = files_[call.file];
    file.status = in_journal(add(file, Kind::kStatus, {}, {file.status}));
  }

  void add_name(const DiskCall& call) {
    File &file = files_[call.file], &source = files_[call.from.folder];
    const bool has_source = !call.from.name.empty();
    const Last old_name = only_if(has_source, entries_[call.from]);
    const EffectId id =
        in_journal(add(file, Kind::kName, {},
                       {file.name, entries_[call.to], old_name,
                        only_if(rules_.syncs_own_name, files_[call.to.folder].name)}));
    file.name = entries_[call.to] = entries_[call.from] = id;
    files_[call.to.folder].unsynced.push_back(id);
    if (call.kind == DiskCall::Kind::kExchange) {
      files_[call.other].name = id;
      files_[call.other].unsynced.push_back(id);
    }
    if (call.kind != DiskCall::Kind::kRename || call.from.folder == call.to.folder ||
        S_ISDIR(disk_[call.file]->mode)) {
      if (has_source) source.unsynced.push_back(id);
      return;
    }
    entries_[call.from] = add(source, Kind::kDeparture, {}, {rules_.is_arbitrary ? old_name : id});
    effects_.back().is_bound = rules_.has_journal;
    file.unsynced.push_back(effects_.size() - 1);
  }

  bool covers(const DiskCall& sync, const Effect& effect) const {
    const DiskCall& call = calls_[effect.call];
    const os::Extent pages =
        rules_.copies_on_write ? os::Extent{0, UINT64_MAX} : os::rounded_out(sync.bytes, kPage);
    if (effect.call >= sync.covers || sync.overtakes.contains(effect.call)) return false;
    if (sync.file == kWholeDisk) return true;
    if (effect.kind >= Kind::kStatus) return !sync.data_only;
    if (!call.changes_names())
      return effect.bytes.from < pages.to &&
             (effect.kind != Kind::kData || effect.bytes.to > pages.from);
    if (sync.file == call.to.folder || sync.file == call.from.folder) return true;
    if (call.kind == DiskCall::Kind::kExchange && !rules_.syncs_exchange) return false;
    return rules_.syncs_own_name && (!sync.data_only || call.kind == DiskCall::Kind::kCreate);
  }

  void sync(const DiskCall& call) {
    const bool is_whole = call.file == kWholeDisk;
    for (FileId id = call.file; id < (is_whole ? files_.size() : call.file + 1); ++id) {
      if (call.kind == DiskCall::Kind::kFailedSync) drop_pages(call, files_[id]);
      else persist_file(call, files_[id]);
    }
  }

  /// A sync waits only for the file's own last transaction, and not for the whole journal.
  void persist_file(const DiskCall& call, File& file) {
    std::erase_if(file.unsynced, [&](EffectId id) {
      if (covers(call, effects_[id])) persist(id);
      return effects_[id].durable_at != SIZE_MAX;
    });
  }

  void persist(EffectId first) {
    for (std::vector<EffectId> open = {first}; !open.empty();) {
      const EffectId id = open.back();
      Effect& effect = effects_[id];
      open.pop_back();
      if (effect.durable_at != SIZE_MAX) continue;
      effect.durable_at = now_ + 1;
      if (rules_.syncs_apart && is_name(effect)) {
        commit_names_before(id);
        continue;
      }
      std::ranges::copy_if(effect.needs, std::back_inserter(open), [&](EffectId need) {
        const Effect& other = effects_[need];
        return !rules_.syncs_apart ||
               (!is_name(other) && calls_[other.call].file == calls_[effect.call].file);
      });
    }
  }

  static bool is_name(const Effect& effect) {
    return effect.kind == Kind::kName || effect.kind == Kind::kDeparture;
  }

  /// This includes the changes of status and of times.
  void commit_names_before(EffectId end) {
    for (; committed_ < end; ++committed_) {
      Effect& effect = effects_[committed_];
      if (effect.kind >= Kind::kName) effect.durable_at = std::min(effect.durable_at, now_ + 1);
    }
  }

  /// Linux marks the pages clean, so only a later write to the same page takes them to the disk.
  void drop_pages(const DiskCall& call, File& file) {
    std::erase_if(file.unsynced, [&](EffectId id) {
      Effect& effect = effects_[id];
      std::erase_if(effect.needs, [&](EffectId need) {
        const bool is_same_page = effect.kind == Kind::kData &&
                                  effects_[need].bytes.from / kPage == effect.bytes.from / kPage;
        return effects_[need].is_dropped && !is_same_page;
      });
      return effect.is_dropped = effect.kind == Kind::kData && effect.durable_at == SIZE_MAX &&
                                 covers(call, effect);
    });
  }

  const std::vector<DiskCall>& calls_;
  const Rules& rules_;
  std::size_t now_ = 0;
  DiskState disk_;  // Before the present call.
  std::vector<File> files_;
  std::vector<Effect> effects_;
  Last journal_;
  EffectId committed_ = 0;       // The end of the last `commit_names_before`.
  std::vector<EffectId> times_;  // Those since the last entry of the journal.
  std::map<DiskCall::Name, Last> entries_;
};

}  // namespace

std::vector<Effect> effects_of(const Recording& recording, const Rules& rules) {
  return EffectBuilder(recording, rules).build();
}

}  // namespace seedbed::tracer::crash
