// The causal trace of a failure, as text.
//
//   fmt::print(result_stream(), "{}", why_text({simulation, violation, why(scenario, violation),
//   command}));
#pragma once

#include <string>

#include "sim/report/why_json.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

/// Fits the terminal, or 80 columns. Only the command in the last line may be longer.
std::string why_text(const WhyStory& story);
/// Returns the summary and the last lines of the causal trace.
std::string why_end(const WhyStory& story, std::size_t lines);
/// The summary and the trace of sim/programs/servers/why/server_story.h.
std::string why_of_servers(const Why& found, const NodeNames& names);

}  // namespace seedbed::cli
