seedbed_protocol(maelstrom SOURCES folder.cpp json.cpp living_program.cpp protocol.cpp server.cpp
                                   services.cpp topology.cpp translate.cpp)
