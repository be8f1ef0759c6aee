# seedbed_build_id(OUT): generates the source for tools/cli/common/build_id.h. It is generated again
# after each change of the sources and after each commit.
function(seedbed_build_id out)
  set(source ${PROJECT_BINARY_DIR}/build_id.cpp)
  set(script ${PROJECT_SOURCE_DIR}/cmake/build_id.cmake)
  add_custom_command(OUTPUT ${source} DEPFILE ${source}.d DEPENDS ${script} VERBATIM
                     COMMAND ${CMAKE_COMMAND} -D root=${PROJECT_SOURCE_DIR} -D version=${PROJECT_VERSION}
                             -D output=${source} -P ${script})
  set(${out} ${source} PARENT_SCOPE)
endfunction()
