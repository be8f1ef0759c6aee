seedbed_protocol(maelstrom SOURCES client.cpp generator.cpp protocol.cpp server.cpp
                                   services.cpp storm_limit.cpp topology.cpp wire.cpp)
