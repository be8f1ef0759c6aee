// The part of a RealNode that cannot be copied. Only real_node.cpp includes this.
#pragma once

#include <unistd.h>

#include <filesystem>
#include <map>

#include "sim/base/os/scratch.h"
#include "sim/programs/os/output_file.h"
#include "sim/programs/tracer/crash_states/node_disk.h"
#include "sim/programs/tracer/environment.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/programs/tracer/machine/machine.h"
#include "sim/programs/tracer/machine/sdk_files.h"
#include "sim/programs/tracer/program_files.h"
#include "sim/programs/tracer/real_node.h"

namespace seedbed::tracer {

/// The real processes and files, and what they have produced since `take_result`.
struct RealNode::Body {
  explicit Body(const MachineOptions& options)
      : machine(options, os::new_name(options.name)),
        log(machine.root() + "/log"),
        sdk_output(sdk_output_path(machine.root())) {}

  void start(ProgramOptions options, const Moment& now) {
    terminate();
    if (std::exchange(has_started, true) && machine.overlay() != nullptr) machine.boot();
    enter(now);
    share_files(machine, options);
    options.directory =
        options.directory.empty() ? machine.data() : machine.real(options.directory);
    if (std::error_code reported_at_start; machine.is_on_disk(options.directory)) {
      std::filesystem::create_directories(options.directory, reported_at_start);
    }
    disk.record();
    options.log = log.path();
    options.machine = &machine;
    options.on_sync = [this](const SyncScope& scope, int sync) {
      waiting[++last_sync] = sync;
      begun.push_back({last_sync, disk.begin_sync(last_sync, scope)});
    };
    program = traced_program(options);
    program->start(now.clocks);
  }

  void enter(const Moment& now) {
    disk.advance(now.time);
    machine.full = now.disk_full;
  }

  void terminate() {
    program.reset();
    disk.note_program(false);
    waiting.clear();
    while (!job_logs.empty()) forget_job(job_logs.begin()->first);
    machine.network().collect();
  }

  void run(const Moment& now) {
    enter(now);
    if (program != nullptr) return program->run(now.clocks);
    machine.network().advance(now.clocks.monotonic);
    machine.network().collect();
    machine.network().flush();
  }

  void start_job(JobOptions job) {
    if (program == nullptr) return;
    job.directory = job.directory.empty() ? machine.data() : machine.real(job.directory);
    job.log = fmt::format("{}/own/job-{}", machine.root(), job.number);
    job_logs.emplace(job.number, job.log);
    disk.record();
    program->start_job(job);
  }

  std::vector<JobReport> take_job_reports(bool has_output) {
    const std::map<int, int> ended = program->take_ended_jobs();
    std::vector<JobReport> reports;
    for (auto& [number, file] : job_logs) {
      JobReport report = {number, has_output ? file.take() : "", {}};
      if (ended.contains(number)) report.status = ended.at(number);
      if (report.status || !report.output.empty()) reports.push_back(std::move(report));
    }
    for (const auto& [number, status] : ended) forget_job(number);
    return reports;
  }

  void forget_job(int number) {
    if (const auto job = job_logs.extract(number)) unlink(job.mapped().path().c_str());
  }

  TurnResult take_result() {
    const bool has_output = std::exchange(machine.may_have_output, false);
    TurnResult result = {.network_wakes = machine.network().wakes(),
                         .error_output = has_output ? log.take() : "",
                         .packets = machine.network().take(),
                         .syncs = std::exchange(begun, {})};
    if (program == nullptr) return result;
    if (has_output && machine.has_network()) result.sdk_output = sdk_output.take();
    result.jobs = take_job_reports(has_output);
    result.has_program = true;
    result.alive = program->alive();
    disk.note_program(result.alive || !job_logs.empty());
    result.ended = program->ended();
    result.program_wakes = program->wakes();
    result.output = program->take_output();
    result.nondeterminism = program->nondeterminism();
    result.refused = program->refused();
    result.incidents = program->take_incidents();
    result.incidents.has_met_disk_fault = std::exchange(machine.has_met_disk_fault, false);
    if (std::exchange(counts_usage, false)) result.incidents.usage = program->usage();
    return result;
  }

  Machine machine;
  crash::NodeDisk disk{machine};
  os::OutputFile log, sdk_output;
  std::map<int, os::OutputFile> job_logs;  // Those of the jobs that are running.
  std::unique_ptr<RunningProgram> program;
  bool counts_usage = false;
  std::map<int, int> waiting;  // The program's numbers of the syncs that it waits for.
  int last_sync = 0;
  std::vector<Sync> begun;
  bool has_started = false;
  std::vector<std::string> discarded;  // The result of the last `recreate_container`.
  std::string misdirected;             // The result of the last `misdirect`.
};

}  // namespace seedbed::tracer
