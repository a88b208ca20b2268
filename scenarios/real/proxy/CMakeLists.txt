# Real sockets and real time for the simulated processes of real nodes.
assize_sources(
  scenarios
  HEADERS
  proxy.h
  real_socket.h
  real_time_loop.h
  relay.h
  relayed_messages.h
  SOURCES
  proxy.cpp
  real_socket.cpp
  real_time_loop.cpp
  relay.cpp
  relayed_messages.cpp)
