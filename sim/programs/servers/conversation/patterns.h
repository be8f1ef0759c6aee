// Checks regular expressions and XPath with the libraries that will evaluate them. Without a
// library, every text is valid here, and the run names what is missing.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/os/shared_library.h"

namespace seedbed::conversation {

inline constexpr os::SharedLibrary kPcre = {{"libpcre2-8.so.0"},
                                            "a regular expression needs the library PCRE2"};
inline constexpr os::SharedLibrary kXml = {{"libxml2.so.2", "libxml2.so.16"},
                                           "XML and HTML need the library libxml2"};

/// The headers of these libraries are optional in a build, so the caller states the type.
template <class Function>
Function* function_of(const os::SharedLibrary& library, const char* name) {
  return reinterpret_cast<Function*>(library.find(name));
}

inline bool is_regular_expression(const std::string& pattern) {
  constexpr std::uint32_t kUtf = 0x80000;  // PCRE2_UTF
  if (kPcre.open() == nullptr) return true;
  int error = 0;
  std::size_t place = 0;
  void* const code =
      function_of<void*(const char*, std::size_t, std::uint32_t, int*, std::size_t*, void*)>(
          kPcre, "pcre2_compile_8")(pattern.data(), pattern.size(), kUtf, &error, &place, nullptr);
  function_of<void(void*)>(kPcre, "pcre2_code_free_8")(code);
  return code != nullptr;
}

inline bool is_xpath(const std::string& path) {
  if (kXml.open() == nullptr) return true;
  using Handler = void(void*, const void*);
  function_of<void(void*, Handler*)>(kXml, "xmlSetStructuredErrorFunc")(nullptr,
                                                                        [](void*, const void*) {});
  // Only a context limits the depth of the parser's recursion.
  void* const context = function_of<void*(void*)>(kXml, "xmlXPathNewContext")(nullptr);
  void* const code =
      function_of<void*(void*, const char*)>(kXml, "xmlXPathCtxtCompile")(context, path.c_str());
  function_of<void(void*)>(kXml, "xmlXPathFreeCompExpr")(code);
  function_of<void(void*)>(kXml, "xmlXPathFreeContext")(context);
  return code != nullptr;
}

}  // namespace seedbed::conversation
