# seedbed_protocol(NAME SOURCES FILE...) defines a protocol in a project that uses Seedbed.
#
#   seedbed_protocol(relay SOURCES relay.cpp)
#
# This builds librelay.so for `seedbed run --plugin`, and the target `relay` for tests to link to.
function(seedbed_protocol name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "SOURCES")
  if(arg_UNPARSED_ARGUMENTS OR NOT arg_SOURCES)
    message(FATAL_ERROR "seedbed_protocol(${name} ${ARGN}): use seedbed_protocol(${name} SOURCES FILE...)")
  endif()
  add_library(${name} OBJECT ${arg_SOURCES})
  target_link_libraries(${name} PUBLIC seedbed::headers)
  set_target_properties(${name} PROPERTIES POSITION_INDEPENDENT_CODE ON)
  # poison.h makes clocks, random devices and other sources of nondeterminism compile errors.
  if(CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_compile_options(${name} PRIVATE "SHELL:-include sim/base/poison.h")
  else()
    target_precompile_headers(${name} PRIVATE <sim/base/poison.h> <sim/public/protocol.h>)
  endif()
  add_library(${name}_plugin MODULE)
  target_link_libraries(${name}_plugin PRIVATE ${name})
  set_target_properties(${name}_plugin PROPERTIES OUTPUT_NAME ${name})
endfunction()
