// Lists the elements of an XML or HTML document, with libxml2.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/programs/servers/conversation/patterns.h"

#if __has_include(<libxml/HTMLparser.h>)
#include <libxml/HTMLparser.h>
#endif

namespace seedbed::conversation {

struct Element {
  int depth;
  std::string name;
  std::map<std::string, std::string> attributes;
  std::string text;  // That of its children is theirs.
};

#if __has_include(<libxml/HTMLparser.h>)
namespace markup {

inline std::string text_of(const xmlChar* text) { return reinterpret_cast<const char*>(text); }

inline std::string text_of(const xmlNode* node) {
  std::string text;
  for (; node != nullptr; node = node->next) {
    if (node->type == XML_TEXT_NODE || node->type == XML_CDATA_SECTION_NODE)
      text += text_of(node->content);
  }
  return text;
}

/// The parser limits the depth.
inline void add_elements(const xmlNode* node, int depth, std::vector<Element>& elements) {
  for (; node != nullptr; node = node->next) {
    if (node->type != XML_ELEMENT_NODE) continue;
    elements.push_back({depth, text_of(node->name), {}, text_of(node->children)});
    for (const xmlAttr* each = node->properties; each != nullptr; each = each->next)
      elements.back().attributes[text_of(each->name)] = text_of(each->children);
    add_elements(node->children, depth + 1, elements);
  }
}

}  // namespace markup

/// Returns none if XML is not well-formed. In HTML, all names are in lower case.
inline std::vector<Element> elements_of(const std::string& text, bool is_xml) {
  const auto read = is_xml ? SEEDBED_FROM(kXml, xmlReadMemory) : SEEDBED_FROM(kXml, htmlReadMemory);
  xmlDoc* const document = read(text.data(), static_cast<int>(text.size()), "", "UTF-8",
                                XML_PARSE_NOERROR | XML_PARSE_NOWARNING | XML_PARSE_NONET);
  std::vector<Element> elements;
  if (document != nullptr) markup::add_elements(document->children, 0, elements);
  SEEDBED_FROM(kXml, xmlFreeDoc)(document);
  return elements;
}
#else
inline std::vector<Element> elements_of(const std::string&, bool) {
  throw os::NotSimulated("XML and HTML need a build with libxml2-dev");
}
#endif

}  // namespace seedbed::conversation
