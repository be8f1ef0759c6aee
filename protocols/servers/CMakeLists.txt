seedbed_protocol(servers SOURCES adapter.cpp cluster.cpp host.cpp launch.cpp protocol.cpp server.cpp)
