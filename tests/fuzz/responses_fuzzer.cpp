// The libFuzzer entry point of `tools/fuzz SECONDS responses`. The first line is an assertion, and
// the rest is the body of a response, or of a call to a stub.
#include <cstddef>
#include <cstdint>

#include "sim/programs/servers/conversation/script.h"
#include "tools/http/client/expression.h"
#include "tools/http/client/sent_fields.h"
#include "tools/http/fields.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) try {
  using namespace seedbed;
  const std::string text(reinterpret_cast<const char*>(data), size);
  http::Response response;
  response.body = text.substr(text.find('\n') + 1);
  response.headers = {{"Set-Cookie", response.body}, {"Content-Type", "text/html"}};
  http::Step step;
  step.method = "POST", step.body = response.body, step.has_identifier = true;
  http::fields_in(response.body);
  http::fields_shown_in(response, http::fields_sent_by({&step, 1}), "123456789", step);
  conversation::Script script;
  script.read_file = [](const std::string& name) { return name; };
  http::refute(read_assertion(text.substr(0, text.find('\n')), script), response, {});
  return 0;
} catch (const seedbed::conversation::Refusal&) {
  return 0;
} catch (const std::invalid_argument&) {
  return 0;  // A library has refused a pattern or a path.
}
