// Reads the fields of a query, and of a body that holds a form.
#pragma once

#include <charconv>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace seedbed::conversation {

using Fields = std::vector<std::pair<std::string, std::string>>;

inline std::string form_decoded(std::string_view text) {
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    unsigned code = 0;
    const char* const digits = text.data() + i + 1;
    if (text[i] == '%' && i + 2 < text.size() &&
        std::from_chars(digits, digits + 2, code, 16).ptr == digits + 2)
      plain += static_cast<char>(code), i += 2;
    else plain += text[i] == '+' ? ' ' : text[i];
  }
  return plain;
}

inline Fields fields_of_form(const std::string& text) {
  Fields fields;
  std::istringstream pairs(text);
  for (std::string pair; std::getline(pairs, pair, '&');) {
    if (pair.find('=') == pair.npos) pair += '=';
    fields.emplace_back(form_decoded(pair.substr(0, pair.find('='))),
                        form_decoded(pair.substr(pair.find('=') + 1)));
  }
  return fields;
}

inline Fields fields_of_multipart(const std::string& text) {
  constexpr std::string_view kName = "form-data; name=\"";
  const std::string boundary = "\r\n" + text.substr(0, text.find('\r'));
  Fields fields;
  for (std::size_t at = 0; (at = text.find(kName, at)) != text.npos;) {
    at += kName.size();
    const std::size_t body = text.find("\r\n\r\n", at) + 4;
    fields.emplace_back(text.substr(at, text.find('"', at) - at),
                        text.substr(body, text.find(boundary, body) - body));
  }
  return fields;
}

}  // namespace seedbed::conversation
