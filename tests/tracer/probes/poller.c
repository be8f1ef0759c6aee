// Uses its sockets as Go's runtime does: without blocking, and with edge-triggered epoll. The section
// below makes the tracer take it for a Go program.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <unistd.h>

__attribute__((section(".go.buildinfo"), used)) static const char kMark = 1;

static int poller, listener, client, server;
static struct sockaddr_in address = {AF_INET};
static char bytes[1 << 16];

static void watch(int socket) {
  struct epoll_event event = {EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET, {.fd = socket}};
  epoll_ctl(poller, EPOLL_CTL_ADD, socket, &event);
}

static int has_events(void) {
  struct epoll_event events[8];
  return epoll_wait(poller, events, 8, 1000) > 0;
}

static void open_connection(void) {
  client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  connect(client, (struct sockaddr*)&address, sizeof address);
  server = accept4(listener, NULL, NULL, SOCK_NONBLOCK);
  watch(client);
  watch(server);
}

// Sends with `step` until the total is reached. Only an event for the client lets it try again.
static long transfer(long total, long step, int file) {
  long sent = 0, received = 0, n = 0;
  struct epoll_event event = {EPOLLOUT, {.fd = client}};
  do {
    while (event.data.fd == client && (event.events & EPOLLOUT) && sent < total) {
      const long most = step < total - sent ? step : total - sent;
      n = file < 0 ? write(client, bytes, most) : sendfile(client, file, NULL, most);
      if (n <= 0) break;
      sent += n;
    }
    while (event.data.fd == server && (n = read(server, bytes, sizeof bytes)) > 0) received += n;
  } while (received < total && epoll_wait(poller, &event, 1, 1000) > 0);
  return received;
}

static void print_read(const char* when, int socket) {
  while (has_events()) continue;
  const long n = read(socket, bytes, sizeof bytes);
  printf("%s: %s\n", when, n < 0 ? strerrorname_np(errno) : n == 0 ? "end" : "data");
}

int main(void) {
  socklen_t size = sizeof address;
  poller = epoll_create1(0);
  listener = socket(AF_INET, SOCK_STREAM, 0);
  listen(listener, 8);
  getsockname(listener, (struct sockaddr*)&address, &size);
  open_connection();
  printf("direct: %d\n", client >= 3072 && server >= 3072);
  printf("single bytes: %ld\n", transfer(2000, 1, -1));
  printf("large writes: %ld\n", transfer(8 << 20, sizeof bytes, -1));
  const int file = open("file", O_RDWR | O_CREAT, 0600);
  if (ftruncate(file, 2 << 20) != 0) return 1;
  printf("sendfile: %ld\n", transfer(2 << 20, 4 << 20, file));
  shutdown(client, SHUT_WR);
  print_read("after a shutdown", server);
  if (write(server, "x", 1) != 1 || close(server) != 0) return 1;
  print_read("its answer", client);
  print_read("after both", client);
  open_connection();
  setsockopt(server, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger));
  close(server);
  print_read("after a reset", client);
  return 0;
}
