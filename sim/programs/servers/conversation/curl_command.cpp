// A command of curl, as a manual or a browser's "Copy as cURL" has it.
#include <fmt/format.h>

#include <deque>
#include <optional>

#include "sim/base/list_text.h"
#include "sim/base/url.h"
#include "sim/programs/servers/conversation/script.h"
#include "sim/programs/servers/conversation/shell_words.h"
#include "sim/scenario/yaml/errors.h"

namespace seedbed::conversation {

namespace {

/// For curl, brackets and braces in a URL stand for several URLs, unless they are escaped.
void remove_globbing(std::string& url) {
  for (std::size_t at = 0; (at = url.find_first_of("[]{}", at + 1)) != url.npos;) {
    const std::string_view rest = std::string_view(url).substr(at);
    if (url[at - 1] == '\\') url.erase(--at, 1);
    else if ((rest[0] == '{' && rest.find(',') < rest.find('}')) ||
             (rest[0] == '[' && rest.find('-') < rest.find(']')))
      throw Refusal("expected one URL; add --globoff if its brackets or braces are literal");
  }
}

int thousandths_in(const std::string& option, const std::string& text) {
  const std::size_t point = std::min(text.find('.'), text.size());
  if (!is_number(text) || text[0] == '-' || point > 4)
    throw Refusal(
        fmt::format("{}: expected a number below 10000, got {}", option, in_quotes(text)));
  return std::stoi(text.substr(0, point) +
                   (text + "000").substr(std::min(point + 1, text.size()), 3));
}

class CurlCommand {
 public:
  CurlCommand(std::string_view text, Script& script) : words_(shell_words(text)), script_(script) {}

  Request read() {
    for (take(); !words_.empty();) {
      const std::string word = take();
      if (!word.starts_with('-')) apply("--url", word);
      else if (word.starts_with("--")) read_option(word, "");
      else read_option(word.substr(0, 2), word.substr(std::min<std::size_t>(2, word.size())));
    }
    if (is_multipart_) {  // curl adds its boundary to this header.
      std::erase_if(request_.headers, [](const auto& h) {
        return in_lower_case(h) == "content-type: multipart/form-data";
      });
    }
    if (globs_) remove_globbing(request_.url);
    if (upload_) add_upload(*upload_);
    if (data_ && is_get_) {
      add_query(request_, *data_);
    } else if (data_) {
      if (!request_.body.empty()) throw Refusal("a request can have only one body");
      request_.body = *data_;
      default_header(request_, "Content-Type", is_json_ ? "application/json" : kFormType);
    }
    if (is_json_) default_header(request_, "Accept", "application/json");
    if (request_.method.empty())
      request_.method = (data_ && !is_get_) || !request_.body.empty() ? "POST" : "GET";
    return request_;
  }

 private:
  std::string take() {
    if (words_.empty()) throw Refusal("the last option of curl lacks its value");
    std::string word = std::move(words_.front());
    words_.pop_front();
    return word;
  }

  /// `rest` is what has followed a short option in its word.
  void read_option(const std::string& name, const std::string& rest) {
    constexpr std::string_view kWithValue =
        "-A, --user-agent, -b, --cookie, -c, --cookie-jar, -d, --data, --data-ascii, "
        "--data-binary, --data-raw, --data-urlencode, "
        "-e, --referer, -F, --form, --form-string, -H, --header, --json, --oauth2-bearer, -o, "
        "--output, -u, --user, --url, -w, --write-out, -X, --request, "
        "--connect-timeout, -D, --dump-header, -m, --max-time, --max-redirs, -T, --upload-file";
    constexpr std::string_view kWithoutEffect =
        "--basic, -f, --fail, --fail-with-body, --http1.1, -i, --include, -k, "
        "--insecure, "
        "-4, --ipv4, -N, --no-buffer, --no-progress-meter, -#, --progress-bar, -O, --remote-name, "
        "--path-as-is, -s, --silent, -S, --show-error, -v, --verbose";
    if (list_contains(kWithValue, name)) return apply(name, rest.empty() ? take() : rest);
    if (list_contains("-L, --location", name)) request_.follows_redirects = true;
    else if (name == "--location-trusted")
      request_.follows_redirects = request_.options.trusts_redirects = true;
    else if (list_contains("-g, --globoff", name)) globs_ = false;
    else if (list_contains("-G, --get", name)) is_get_ = true;
    else if (list_contains("-I, --head", name)) request_.method = "HEAD";
    else if (name == "--compressed") default_header(request_, "Accept-Encoding", "deflate, gzip");
    else if (!list_contains(kWithoutEffect, name))
      throw Refusal(fmt::format("curl's option {} is not supported", in_quotes(name)));
    if (!rest.empty()) words_.push_front("-" + rest);
  }

  /// The files for cookies and for the output have no effect, because cookies are always kept.
  void apply(const std::string& name, const std::string& written) {
    const auto is = [&](std::string_view names) { return list_contains(names, name); };
    if (is("-d, --json") || name.starts_with("--data")) return add_data(name, written);
    if (is("-F, --form, --form-string")) return add_field(written, is("--form-string"));
    const std::string value = script_.resolve(written);
    if (is("--url") && !std::exchange(request_.url, value).empty())
      throw Refusal("expected one command with one URL, but " + in_quotes(written) + " follows");
    if (is("-T, --upload-file")) upload_ = written;
    if (is("-m, --max-time")) request_.options.timeout = thousandths_in(name, value);
    if (is("--max-redirs"))
      request_.options.most_redirects = value == "-1" ? -1 : thousandths_in(name, value) / 1'000;
    if (is("-X, --request")) request_.method = value;
    if (is("-u, --user")) request_.user = value;
    if (is("-e, --referer") && value.ends_with(";auto"))
      throw Refusal("--referer does not support ;auto");
    if (is("-A, --user-agent") && !value.empty()) add_header(request_, "User-Agent", value);
    if (is("-e, --referer")) add_header(request_, "Referer", value);
    if (is("--oauth2-bearer")) add_header(request_, "Authorization", "Bearer " + value);
    if (is("-b, --cookie") && value.contains('=')) add_header(request_, "Cookie", value);
    if (!is("-H, --header")) return;
    const std::size_t colon = value.find_first_of(":;");
    if (colon == value.npos) throw Refusal("expected NAME: VALUE, got " + in_quotes(written));
    if (trimmed(value.substr(colon)) == ":")
      request_.headers.push_back(value.substr(0, colon + 1));  // It removes the header.
    else add_header(request_, value.substr(0, colon), trimmed(value.substr(colon + 1)));
  }

  /// curl appends the file's name to a URL that has none.
  void add_upload(const std::string& file) {
    if (data_ || is_multipart_) throw Refusal("a request can have only one body");
    std::string& url = request_.url;
    if (split_url(url).rest.empty() && !url.starts_with(kVariableStart)) url += '/';
    if (url.ends_with('/') && !url.contains('?'))
      url += percent_encoded(file.substr(file.rfind('/') + 1));
    request_.body = script_.resolve_body(script_.read_file(file));
    if (request_.method.empty()) request_.method = "PUT";
    if (!find_header(request_, "content-type") && script_.common_type().empty())
      request_.headers.emplace_back("Content-Type:");
  }

  void add_data(const std::string& option, std::string value) {
    if (option == "--data-urlencode") {
      const std::size_t mark = value.find(value.contains('=') ? '=' : '@');
      std::string content = value.substr(mark + 1);
      if (mark != value.npos && value[mark] == '@') content = script_.read_file(content);
      value =
          (mark == value.npos || mark == 0 ? "" : script_.resolve(value.substr(0, mark)) + "=") +
          script_.resolve(content, Escaping::kUrl);
    } else {
      if (value.starts_with('@') && option != "--data-raw") {
        value = script_.read_file(value.substr(1));
        if (!list_contains("--data-binary, --json", option))
          std::erase(value, '\n'), std::erase(value, '\r');
      }
      value = script_.resolve_body(value);
    }
    is_json_ |= option == "--json";
    data_ = data_ ? *data_ + (option == "--json" ? "" : "&") + value : value;
  }

  void add_field(const std::string& text, bool is_literal) {
    is_multipart_ = true;
    const std::size_t equals = text.find('='), type = text.find(";type=");
    if (equals == text.npos || type < equals)
      throw Refusal("expected NAME=VALUE, got " + in_quotes(text));
    const std::string name = script_.resolve(text.substr(0, equals));
    if (is_literal) return add_part(request_, name, script_.resolve(text.substr(equals + 1)));
    if (text.find(';') != type || text.rfind(';') != type)
      throw Refusal("--form supports only ;type=");
    std::string value = text.substr(0, type).substr(equals + 1);
    const bool is_upload = value.starts_with('@'), is_file = is_upload || value.starts_with('<');
    value.erase(0, is_file ? 1 : 0);
    if (value.size() > 1 && value[0] == '"' && value.back() == '"')
      value = without_escapes(value.substr(1, value.size() - 2));
    add_part(request_, name, script_.resolve(is_file ? script_.read_file(value) : value),
             is_upload ? value : "",
             type == text.npos ? "" : text.substr(text.find('=', type) + 1));
  }

  std::deque<std::string> words_;
  Script& script_;
  Request request_;
  std::optional<std::string> data_, upload_;
  bool is_get_ = false, is_multipart_ = false, globs_ = true, is_json_ = false;
};

}  // namespace

Request read_curl_command(std::string_view text, Script& script) {
  return CurlCommand(text, script).read();
}

}  // namespace seedbed::conversation
