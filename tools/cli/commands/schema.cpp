// seedbed schema: the JSON Schema of a scenario, or the reference of its keys in Markdown.
#include <fmt/format.h>

#include "sim/scenario/scenario_reader.h"
#include "tools/cli/common/command.h"
#include "tools/cli/help/glossary.h"
#include "tools/cli/help/rules.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

struct SchemaOptions {
  std::vector<std::string> plugins;
  bool markdown = false, checks = false, glossary = false;
};

}  // namespace

static int schema(const SchemaOptions& options) {
  load_plugins(options.plugins);
  if (options.checks) fmt::print(result_stream(), "{}", reference_of_checks());
  else if (options.glossary) fmt::print(result_stream(), "{}", glossary_page());
  else
    fmt::print(result_stream(), "{}",
               options.markdown ? scenario_reference() : scenario_schema() + "\n");
  return kAsExpected;
}

void add_schema_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "schema", "Print the JSON Schema for scenario files", schema, exit_code);
  add_plugins(*command, options.plugins);
  command->add_flag("--checks", options.checks, "print the rules of all checks as Markdown");
  command->add_flag("--glossary", options.glossary, "print the glossary as Markdown");
  command->add_flag("--markdown", options.markdown,
                    "print a reference of all scenario keys in Markdown instead");
}

}  // namespace seedbed::cli
