# The benchmarks that tools/bench runs. The engine is built with the project's normal flags, and the
# baselines with the same flags or better ones.

# It runs real programs, so it must be beside the files that they need.
seedbed_sources(order_sources order)
add_executable(seedbed_order ${order_sources})
set_target_properties(seedbed_order PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tools)
seedbed_link(seedbed_order LINKS sweeps PROTOCOLS servers)
target_link_libraries(seedbed_order PRIVATE CLI11::CLI11 nlohmann_json::nlohmann_json)
target_compile_definitions(seedbed_order PRIVATE SEEDBED_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
seedbed_use_mimalloc(seedbed_order)

# tools/bench --growth looks for it beside the program. With the same allocator, the two differ only
# in how they drive the seeds.
add_executable(seedbed-holds growth/holds.cpp)
set_target_properties(seedbed-holds PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tools)
seedbed_link(seedbed-holds LINKS drivers PROTOCOLS raft)
seedbed_use_mimalloc(seedbed-holds)

# It loads the plugins of tools/mutate, which need its symbols.
add_executable(seedbed-effects explanations/effects.cpp)
set_target_properties(seedbed-effects PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tools
                                                 ENABLE_EXPORTS ON)
seedbed_link(seedbed-effects LINKS sweeps PROTOCOLS chord gossip paxos raft saga two_phase_commit)
target_link_libraries(seedbed-effects PRIVATE CLI11::CLI11)
target_compile_options(seedbed-effects PRIVATE -Og)

find_package(benchmark QUIET)
if(NOT benchmark_FOUND)
  message(STATUS "seedbed_bench is left out: Google Benchmark (libbenchmark-dev) is not installed")
  return()
endif()

seedbed_sources(bench_sources . bare)
add_executable(seedbed_bench ${bench_sources})
target_link_libraries(seedbed_bench PRIVATE seedbed::sim seedbed::protocols benchmark::benchmark
                                            CLI11::CLI11 nlohmann_json::nlohmann_json)
seedbed_use_mimalloc(seedbed_bench)
target_compile_definitions(seedbed_bench PRIVATE SEEDBED_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

# Re-enable the optimisations that cmake/SeedbedCompile.cmake disables, which help the baselines.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  set_source_files_properties(bare/contend.cpp PROPERTIES COMPILE_OPTIONS -ftree-slp-vectorize)
endif()

# A two-nanosecond loop is a fifth slower if it spans three cache lines. Alignment makes that
# independent of link order.
set_source_files_properties(pieces.cpp PROPERTIES COMPILE_OPTIONS -falign-functions=64)

add_subdirectory(peers)
