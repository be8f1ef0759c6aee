seedbed_protocol(maelstrom SOURCES client.cpp folder.cpp generator.cpp json.cpp living_program.cpp
                                   protocol.cpp server.cpp services.cpp storm_limit.cpp topology.cpp
                                   translate.cpp)
