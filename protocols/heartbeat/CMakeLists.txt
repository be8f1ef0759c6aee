seedbed_protocol(heartbeat CHECKS domain
  SOURCES protocol.cpp server.cpp)
