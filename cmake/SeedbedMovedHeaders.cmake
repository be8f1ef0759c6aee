# Generates a forwarding header for each line of moved_headers.txt, so that those headers of earlier
# releases can still be included. They are installed, and other projects get them with seedbed::headers.
set(seedbed_moved_headers ${PROJECT_BINARY_DIR}/include)
seedbed_watch(${CMAKE_CURRENT_LIST_DIR}/moved_headers.txt)
file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/moved_headers.txt moves REGEX "^[^#]")
foreach(move IN LISTS moves)
  string(REGEX MATCH "^([^ ]+) *(.*)$" move "${move}")
  set(old ${CMAKE_MATCH_1})
  set(new ${CMAKE_MATCH_2})
  if(EXISTS ${PROJECT_SOURCE_DIR}/${old} OR NOT EXISTS ${PROJECT_SOURCE_DIR}/${new})
    message(FATAL_ERROR "moved_headers.txt: expected a path that is gone and one that exists, got ${move}")
  endif()
  set(text "// The declarations of this internal header have been replaced.\n#pragma once\n")
  if(new)
    set(text "// This header has moved.\n#pragma once\n\n#include \"${new}\"\n")
  endif()
  file(CONFIGURE OUTPUT ${seedbed_moved_headers}/${old} CONTENT "${text}")
endforeach()

# Seedbed's own targets must use the present paths.
define_property(TARGET PROPERTY SEEDBED_IS_OWN INITIALIZE_FROM_VARIABLE SEEDBED_IS_OWN)
set(SEEDBED_IS_OWN ON)
target_include_directories(seedbed_headers INTERFACE
  $<BUILD_INTERFACE:$<$<NOT:$<BOOL:$<TARGET_PROPERTY:SEEDBED_IS_OWN>>>:${seedbed_moved_headers}>>)
