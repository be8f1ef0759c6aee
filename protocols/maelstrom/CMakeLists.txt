seedbed_protocol(maelstrom SOURCES json.cpp protocol.cpp server.cpp
                                   services.cpp translate.cpp)
