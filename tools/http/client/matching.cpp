#include "tools/http/client/matching.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <iconv.h>
#include <libxml/HTMLparser.h>
#include <libxml/xpathInternals.h>
#include <pcre2.h>

#include "sim/base/ascii.h"
#include "sim/programs/servers/conversation/patterns.h"
#include "sim/programs/servers/conversation/text.h"
#include "tools/http/required_library.h"

#define SEEDBED_PCRE(function) \
  SEEDBED_FROM(RequiredLibrary{conversation::kPcre}, pcre2_##function##_8)
#define SEEDBED_XML(function) SEEDBED_FROM(RequiredLibrary{conversation::kXml}, function)

namespace seedbed::http {

namespace {

using Json = nlohmann::json;
template <class T>
using Owned = std::unique_ptr<T, void (*)(T*)>;

const unsigned char* bytes_of(const std::string& text) {
  return reinterpret_cast<const unsigned char*>(text.c_str());
}

/// As in Hurl, the prefixes of the document apply, and `_` stands for its first default namespace.
void add_namespaces(const xmlNode* node, xmlXPathContext* context) {
  static const std::string kDefault = "_";
  for (; node != nullptr; node = node->next) {
    if (node->type != XML_ELEMENT_NODE) continue;
    for (const xmlNs* space = node->nsDef; space != nullptr; space = space->next) {
      const xmlChar* const prefix = space->prefix != nullptr ? space->prefix : bytes_of(kDefault);
      if (SEEDBED_XML(xmlXPathNsLookup)(context, prefix) == nullptr)
        SEEDBED_XML(xmlXPathRegisterNs)(context, prefix, space->href);
    }
    add_namespaces(node->children, context);
  }
}

}  // namespace

std::optional<std::string> first_match(const std::string& pattern, const std::string& text) {
  int error = 0;
  std::size_t place = 0;
  const Owned<pcre2_code> code(
      SEEDBED_PCRE(compile)(bytes_of(pattern), pattern.size(), PCRE2_MATCH_INVALID_UTF | PCRE2_UTF,
                            &error, &place, nullptr),
      SEEDBED_PCRE(code_free));
  if (!code) throw std::invalid_argument("/" + pattern + "/ is no regular expression");
  const Owned<pcre2_match_data> match(SEEDBED_PCRE(match_data_create)(2, nullptr),
                                      SEEDBED_PCRE(match_data_free));
  const int groups =
      SEEDBED_PCRE(match)(code.get(), bytes_of(text), text.size(), 0, 0, match.get(), nullptr);
  if (groups == PCRE2_ERROR_NOMATCH) return std::nullopt;
  if (groups < 0) throw Unevaluable("/" + pattern + "/ takes too many steps");
  const std::size_t* ends = SEEDBED_PCRE(get_ovector_pointer)(match.get());
  if (groups != 1 && ends[2] != PCRE2_UNSET) ends += 2;
  return text.substr(ends[0], ends[1] - ends[0]);
}

std::optional<nlohmann::json> xpath_value(const std::string& path, const std::string& text,
                                          bool is_xml) {
  const auto read = is_xml ? SEEDBED_XML(xmlReadMemory) : SEEDBED_XML(htmlReadMemory);
  const Owned<xmlDoc> page(read(text.data(), static_cast<int>(text.size()), "", "UTF-8",
                                XML_PARSE_NOERROR | XML_PARSE_NOWARNING | XML_PARSE_NONET),
                           SEEDBED_XML(xmlFreeDoc));
  if (!page) throw Unevaluable(is_xml ? "the body is no XML" : "the body is no HTML");
  const Owned<xmlXPathContext> context(SEEDBED_XML(xmlXPathNewContext)(page.get()),
                                       SEEDBED_XML(xmlXPathFreeContext));
  if (is_xml) add_namespaces(page->children, context.get());
  const Owned<xmlXPathObject> found(SEEDBED_XML(xmlXPathEval)(bytes_of(path), context.get()),
                                    SEEDBED_XML(xmlXPathFreeObject));
  if (!found) throw std::invalid_argument(path + " is no expression of XPath");
  if (found->type == XPATH_STRING) return Json(reinterpret_cast<const char*>(found->stringval));
  if (found->type == XPATH_NUMBER) return Json(found->floatval);
  if (found->type == XPATH_BOOLEAN) return Json(found->boolval != 0);
  if (xmlXPathNodeSetIsEmpty(found->nodesetval)) return std::nullopt;
  return Json(static_cast<std::size_t>(found->nodesetval->nodeNr), nullptr);
}

std::string decoded_text(const std::string& bytes, const std::string& charset) {
  constexpr std::size_t kLongestCharacter = 4;
  if (charset.empty() || in_lower_case(charset) == "utf-8") return bytes;
  iconv_t converter = iconv_open("UTF-8", charset.c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1)
    throw Unevaluable("the character set " + charset + " is unknown");
  std::string source = bytes, text(kLongestCharacter * bytes.size(), '\0');
  char *from = source.data(), *to = text.data();
  std::size_t unread = source.size(), room = text.size();
  iconv(converter, &from, &unread, &to, &room);
  iconv_close(converter);
  if (unread > 0) throw Unevaluable("the text is not in " + charset);
  return text.erase(text.size() - room);
}

}  // namespace seedbed::http
