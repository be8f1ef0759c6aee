seedbed_protocol(maelstrom SOURCES client.cpp generator.cpp json.cpp protocol.cpp server.cpp
                                   services.cpp storm_limit.cpp topology.cpp translate.cpp)
