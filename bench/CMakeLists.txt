# What tools/bench runs. The flags are the house's: the engine is measured as it is built for use,
# and the bare loops get what it gets, or what is better for them.
find_package(benchmark QUIET)
if(NOT benchmark_FOUND)
  message(STATUS "bench/ is left out: Google Benchmark (libbenchmark-dev) is not installed")
  return()
endif()

seedbed_sources(bench_sources . bare)
add_executable(seedbed_bench ${bench_sources})
target_link_libraries(seedbed_bench PRIVATE seedbed::sim seedbed::protocols benchmark::benchmark
                                            CLI11::CLI11 nlohmann_json::nlohmann_json)
target_compile_definitions(seedbed_bench PRIVATE SEEDBED_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

# What cmake/SeedbedCompile.cmake takes away would make the bare loops slower.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  set_source_files_properties(bare/contend.cpp PROPERTIES COMPILE_OPTIONS -ftree-slp-vectorize)
endif()

# A loop of two nanoseconds takes a fifth longer where it lies across three cache lines, and that
# would depend on whatever is linked before it.
set_source_files_properties(pieces.cpp PROPERTIES COMPILE_OPTIONS -falign-functions=64)

add_subdirectory(peers)
