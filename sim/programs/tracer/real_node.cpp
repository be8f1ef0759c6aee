#include "sim/programs/tracer/real_node.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <map>
#include <stdexcept>

#include "sim/programs/tracer/environment.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/programs/tracer/node_body.h"
#include "sim/programs/tracer/node_inputs.h"
#include "sim/programs/tracer/turn_checksum.h"

namespace seedbed::tracer {

namespace {

constexpr std::size_t kTailLines = 32;
/// A node stops recording at this size, and can no longer be replayed.
constexpr std::size_t kLargestRecord = std::size_t{128} << 20;
constexpr std::size_t kActionSize = 96;

std::uint64_t moment_hash(const RealNode::Moment& now) {
  return hash_numbers(now.clocks.monotonic, now.clocks.wall, now.time, now.disk_full);
}

/// An incomplete last line stays in the buffer.
std::vector<std::string> take_whole_lines(std::string& text) {
  std::vector<std::string> lines;
  std::size_t from = 0;
  for (std::size_t end = 0; (end = text.find('\n', from)) != std::string::npos; from = end + 1) {
    if (end > from) lines.push_back(text.substr(from, end - from));
  }
  text.erase(0, from);
  return lines;
}

void transcribe(RealNode::Written written, std::vector<RealNode::Written>& transcript) {
  if (written.bytes.empty()) return;
  if (transcript.empty() || transcript.back().is_error != written.is_error)
    transcript.push_back(std::move(written));
  else transcript.back().bytes += written.bytes;
}

}  // namespace

RealNode::RealNode(MachineOptions options)
    : options_(std::move(options)), inputs_(input_hash(options_)) {}

RealNode::RealNode(const RealNode& other)
    : options_(other.options_),
      record_(other.record_),
      recorded_bytes_(other.recorded_bytes_),
      inputs_(other.inputs_),
      state_(other.state_),
      last_program_(other.last_program_),
      last_moment_(other.last_moment_) {
  if (!other.can_be_copied()) recorded_bytes_ = kLargestRecord + 1;
}

bool RealNode::can_be_copied() const {
  // A replay would repeat its changes to the files that the original shares.
  return recorded_bytes_ <= kLargestRecord && !options_.root.has_shared_volume();
}

RealNode::~RealNode() = default;

// --- recording and replay

RealNode::Body& RealNode::body() const {
  if (body_ != nullptr) return *body_;
  if (recorded_bytes_ > kLargestRecord) {
    throw std::runtime_error(
        fmt::format("cannot copy the run: {} shares a volume, or has received more than {} MiB",
                    options_.name, kLargestRecord >> 20));
  }
  auto body = std::make_unique<Body>(options_);
  const TurnCache* const cache = TurnCache::of_this_thread();
  std::uint64_t checksum = 0;
  for (std::size_t i = 0; i < record_.size(); ++i) {
    if (cache != nullptr && cache->on_catch_up)
      cache->on_catch_up(options_.name, i, record_.size());
    record_[i](*body);
    checksum += output_checksum(body->take_result());  // The state already has these results.
    if (body->program != nullptr) body->program->take_syscalls();
  }
  has_diverged_ = checksum != state_.output_checksum;
  return *(body_ = std::move(body));
}

void RealNode::add_input(std::string_view kind, std::uint64_t hash) {
  inputs_ = hash_of(inputs_, hash_text(kind), hash);
}

void RealNode::record(Action action, std::size_t bytes) {
  recorded_bytes_ += kActionSize + bytes;
  if (recorded_bytes_ <= kLargestRecord) record_.push_back(std::move(action));
  else record_ = std::vector<Action>();
}

/// With a cache, an action without results can wait until the node needs its body.
void RealNode::perform(Action action, std::size_t bytes) {
  const bool can_wait = body_ == nullptr && TurnCache::of_this_thread() != nullptr &&
                        recorded_bytes_ + bytes < kLargestRecord / 2;
  if (!can_wait) action(body());
  record(std::move(action), bytes);
}

void RealNode::take_turn(Action action) {
  TurnCache* const cache = TurnCache::of_this_thread();
  const bool may_skip =
      cache != nullptr && body_ == nullptr && recorded_bytes_ < kLargestRecord / 2;
  if (const TurnResult* const known = may_skip ? cache->find(inputs_) : nullptr) {
    record(std::move(action), 0);
    return apply(*known);
  }
  try {
    action(body());
  } catch (...) {
    if (body_ != nullptr) apply(body_->take_result());  // The log may say why the run ends.
    throw;
  }
  record(std::move(action), 0);
  TurnResult result = body_->take_result();
  if (cache != nullptr) cache->store(inputs_, result);
  apply(std::move(result));
}

void RealNode::apply(TurnResult result) {
  state_.output_checksum += output_checksum(result);
  state_.alive = result.alive;
  state_.ended = result.ended;
  state_.program_wakes = result.program_wakes;
  state_.network_wakes = result.network_wakes;
  state_.incidents = std::move(result.incidents);
  if (result.has_program) {
    state_.output += result.output;
    state_.nondeterminism = std::move(result.nondeterminism);
    state_.refused = std::move(result.refused);
  }
  state_.sdk_output += result.sdk_output;
  for (JobReport& job : result.jobs) {
    (job.number == kDebuggerJob ? state_.debugger_job : state_.jobs).push_back(std::move(job));
  }
  state_.error_output += result.error_output;
  if (last_program_ != nullptr && last_program_->keeps_output) {
    transcribe({false, std::move(result.output)}, state_.transcript);
    transcribe({true, std::move(result.error_output)}, state_.transcript);
    log_lines(state_.output);
  }
  log_lines(state_.error_output);
  state_.syncs.insert(state_.syncs.end(), result.syncs.begin(), result.syncs.end());
  for (ip::Packet& packet : result.packets) state_.packets.push_back(std::move(packet));
}

void RealNode::log_lines(std::string& text) {
  if (!state_.alive && !text.empty()) text += '\n';
  for (std::string& line : take_whole_lines(text)) {
    if (is_from_us(line)) continue;
    if (state_.log_tail.size() == kTailLines) state_.log_tail.pop_front();
    state_.log_tail.push_back(line);
    state_.log.push_back(std::move(line));
  }
}

// --- the program

void RealNode::start(const ProgramOptions& options, const Moment& now) {
  state_.output.clear();
  state_.log_tail.clear();
  add_input("start", hash_numbers(input_hash(options), moment_hash(now)));
  last_program_ = std::make_shared<const ProgramOptions>(options);
  last_moment_ = now;
  take_turn([program = last_program_, now](Body& body) { body.start(*program, now); });
}

void RealNode::write_stdin(std::string_view bytes) {
  add_input("stdin", hash_text(bytes));
  perform(
      [text = std::string(bytes)](Body& body) {
        if (body.program != nullptr) body.program->write_stdin(text);
      },
      bytes.size());
}

void RealNode::run(const Moment& now) {
  add_input("run", moment_hash(now));
  last_moment_ = now;
  take_turn([now](Body& body) { body.run(now); });
}

void RealNode::terminate() {
  add_input("terminate", 0);
  take_turn([](Body& body) { body.terminate(); });
}

void RealNode::send_signal(int signal) {
  add_input("signal", hash_numbers(signal));
  perform([signal](Body& body) {
    if (body.program != nullptr) body.program->send_signal(signal);
  });
}

void RealNode::count_usage() {
  add_input("usage", 0);
  perform([](Body& body) { body.counts_usage = true; });
}

void RealNode::start_job(const JobOptions& job) {
  add_input("job", input_hash(job));
  perform([job](Body& body) { body.start_job(job); });
}

void RealNode::kill_job(int number) {
  add_input("kill job", hash_numbers(number));
  perform([number](Body& body) {
    if (body.program != nullptr) body.program->kill_job(number);
  });
}

void RealNode::stall() {
  add_input("stall", 0);
  perform([](Body& body) {
    if (body.program != nullptr) body.program->stall();
  });
}

void RealNode::end_stall() {
  add_input("end stall", 0);
  perform([](Body& body) {
    if (body.program != nullptr) body.program->end_stall();
  });
}

void RealNode::switch_threads(const SwitchOptions& options) {
  add_input("switch threads", input_hash(options));
  perform([options](Body& body) {
    if (body.program != nullptr) body.program->switch_threads(options);
  });
}

std::string RealNode::end() const {
  const int status = state_.ended.value_or(0);
  return WIFSIGNALED(status)
             ? fmt::format("was ended by {}", strsignal(WTERMSIG(status)))
             : fmt::format("ended by itself with exit code {}", WEXITSTATUS(status));
}

std::vector<std::string> RealNode::take_syscalls() {
  if (body_ == nullptr || body_->program == nullptr) return {};
  return body_->program->take_syscalls();
}

std::vector<std::string> RealNode::take_lines() { return take_whole_lines(state_.output); }

std::vector<ProcessInfo> RealNode::list_processes() const {
  return body().program != nullptr ? body_->program->list_processes() : std::vector<ProcessInfo>();
}

CoreFile RealNode::write_core(int process, const std::string& path) const {
  if (body().program == nullptr) throw os::ProgramFailed("no program is running");
  return body_->program->write_core(process, path);
}

// --- the network

void RealNode::deliver(const ip::Packet& packet) {
  add_input("deliver", input_hash(packet));
  perform([packet](Body& body) { body.machine.network().receive(packet); },
          std::visit([](const auto& content) { return content.bytes.size(); }, packet));
}

// --- the disk

void RealNode::persist(int sync) {
  add_input("persist", hash_numbers(sync));
  perform([sync](Body& body) { body.disk.end_sync(sync, false); });
}

std::string RealNode::misdirect(int sync, std::uint64_t bits) {
  add_input("misdirect", hash_numbers(sync, bits));
  body();  // It has the result.
  perform([=](Body& body) { body.misdirected = body.disk.take_back(sync, bits); });
  persist(sync);
  return body_->misdirected;
}

void RealNode::synced(int sync) {
  add_input("synced", hash_numbers(sync));
  perform([sync](Body& body) {
    if (const auto waiter = body.waiting.extract(sync)) body.program->synced(waiter.mapped(), 0);
  });
}

void RealNode::fail_syncs(int error) {
  add_input("fail", hash_numbers(error));
  perform([error](Body& body) {
    for (const auto& [sync, waiter] : std::exchange(body.waiting, {})) {
      body.disk.end_sync(sync, true);
      body.program->synced(waiter, error);
    }
    body.machine.has_met_disk_fault = true;
  });
}

std::vector<std::string> RealNode::recreate_container() {
  add_input("recreate", 0);
  body();  // It has the result.
  perform([](Body& body) {
    body.disk.unmount();  // Unmounting an overlay syncs the disk below it.
    body.discarded = body.machine.overlay()->recreate([&](std::uint64_t inode) {
      return body.machine.inode(inode).modified.tv_sec != Inode::kLongAgo.tv_sec;
    });
  });
  return body_->discarded;
}

void RealNode::lose_power(std::int64_t time, std::uint64_t bits, bool torn, std::int64_t skipped) {
  add_input("power", hash_numbers(time, bits, torn, skipped));
  take_turn([=](Body& body) {
    body.terminate();
    body.disk.advance(time - skipped);
    body.disk.lose_power(time, bits, torn);
  });
  state_.packets.clear();
  state_.syncs.clear();
}

const std::vector<CrashLoss>& RealNode::crash_losses() const { return body().machine.crash_losses; }

std::uint64_t RealNode::sectors() const { return body().machine.sectors(); }

void RealNode::flip_bit(std::uint64_t sector, std::uint64_t bits) {
  add_input("flip", hash_numbers(sector, bits));
  perform([=](Body& body) {
    body.machine.damage(sector, [bits](std::string& bytes) {
      char& byte = bytes[bits / 8 % bytes.size()];
      byte = static_cast<char>(byte ^ 1 << bits % 8);
    });
  });
}

void RealNode::overwrite(std::uint64_t sector, std::string_view bytes) {
  add_input("overwrite", hash_numbers(sector, hash_text(bytes)));
  perform([sector, text = std::string(bytes)](Body& body) {
    body.machine.damage(sector, [&](std::string& old) { text.copy(old.data(), old.size()); });
  });
}

std::vector<std::string> RealNode::find_files(const std::string& pattern) const {
  return files_matching(body().machine, pattern);
}

void RealNode::damage_file(const std::string& path, const FileDamage& damage) {
  add_input(path, hash_numbers(damage.cut_bytes, damage.flipped_bits, damage.seed));
  perform([=](Body& body) { tracer::damage_file(body.machine, path, damage); });
}

const std::string& RealNode::data() const { return body().machine.data(); }

const std::string& RealNode::further_data() const { return body().machine.further_data(); }

std::shared_ptr<const DiskImage> RealNode::save_disk() const {
  return std::make_shared<const DiskImage>(body().machine.save_disk());
}

void RealNode::load_disk(std::shared_ptr<const DiskImage> image) {
  for (const DiskImage::Entry& entry : image->entries) {
    add_input(entry.path, hash_numbers(entry.mode, entry.size));
  }
  perform([image = std::move(image)](Body& body) { body.disk.load(*image); });
}

}  // namespace seedbed::tracer
