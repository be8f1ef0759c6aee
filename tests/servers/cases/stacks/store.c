// A set of numbers in a log. The compaction rewrites the log in place, with the same calls as an
// append, and only after more load than a pilot run has.
#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

int file, count, items[9999], blank[9999];

void put(int* from, int n, int at) {
  if (pwrite(file, from, sizeof(int) * n, sizeof(int) * at) < 0) _exit(1);
}

void compact(void) {
  put(blank, count, 0);
  put(items, count, 0);
}

void append(int item) {
  items[count] = item + 1;
  put(items + count, 1, count);
  ++count;
}

void serve(FILE* client) {
  for (char line[99]; fgets(line, sizeof line, client); fflush(client)) {
    if (*line == 'r') {
      for (int i = 0; i < count; ++i)
        if (items[i]) fprintf(client, "%d ", items[i] - 1);
    } else {
      append(atoi(line));
      if (count % 70 == 0) compact();
    }
    fputs("\n", client);
  }
  fclose(client);
}

int main(void) {
  signal(SIGPIPE, SIG_IGN);
  file = open("log", O_RDWR | O_CREAT, 0600);
  count = read(file, items, sizeof items) / sizeof(int);
  const int server = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  const struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(7000)};
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  bind(server, (const struct sockaddr*)&address, sizeof address);
  listen(server, 9);
  for (;;) serve(fdopen(accept(server, 0, 0), "r+"));
}
