#include "sim/programs/servers/keys/server_keys.h"

#include "sim/base/text.h"
#include "sim/chaos/rolling_restart.h"
#include "sim/programs/program_runtime.h"
#include "sim/programs/servers/keys/application_rules.h"
#include "sim/programs/servers/keys/inherited.h"
#include "sim/programs/servers/keys/references.h"
#include "sim/programs/servers/keys/service_keys.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/scenario/keys/draft.h"
#include "sim/scenario/keys/formula_text.h"

namespace seedbed::servers {

namespace {

class KeysOfServers final : public programs::ProgramKeys {
  void resolve(YamlNode& root, ReadContext& context) const override {
    resolve_references(root, context);
  }
  bool read_groups(const Cursor& root, Draft& draft) const override {
    read_services(root, draft);
    return true;
  }
  void describe_group(Shape& group) const override { group.fields = service_keys(); }
  void settle_workload(const Cursor& keys, WorkloadConfig& config) const override {
    if (config.kind->runs_commands) settle_commands(keys, config);
  }
  void settle(const Cursor& root, Draft& draft) const override {
    choose_defaults(root, draft.scenario);
    settle_application(root, draft);
    settle_inherited_variables(draft.scenario);
  }
  void check_key_of_servers(const Cursor&) const override {}
  void add_words(PropertyWords& words) const override { words.has_logs = words.has_points = true; }
  /// A name that resembles that of a known check is taken for a misspelling.
  bool may_name_test(const Workload* workload, std::string_view name,
                     const std::vector<std::string_view>& known) const override {
    return nearest(name, known).empty() || name.find_first_of(" .") != name.npos ||
           (workload != nullptr && workload->runs_commands);
  }
  std::vector<Words> named_commands(const Scenario& s) const override {
    std::vector<Words> all;
    if (s.workload) all.push_back(s.workload->only_command.words());
    for (const ChaosEntry& entry : s.chaos) {
      for (const Fault& fault : entry.one_of)
        all.push_back(fault.own.get<detail::RollOptions>().command.words());
    }
    for (const ServiceSpec& service :
         s.application ? s.application->services : Application().services) {
      if (!service.container) {
        all.insert(all.end(), {service.command.words(), service.install.words(),
                               service.health_check.test.words()});
        continue;
      }
      // Its commands name files of the image. An image's name is no program of the host.
      const std::string image =
          service.container->image.substr(0, service.container->image.rfind('#'));
      Words& paths = all.emplace_back(Words{image + "/index.json", image});
      for (const tracer::Mount& mount : service.container->root.mounts) {
        if (mount.kind == tracer::Mount::Kind::kBind) paths.push_back(mount.source);
      }
    }
    return all;
  }
};

}  // namespace

const detail::RuntimeKeys& server_keys() {
  static const KeysOfServers kKeys;
  return kKeys;
}

}  // namespace seedbed::servers
