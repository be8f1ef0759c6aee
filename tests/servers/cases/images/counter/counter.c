// Responds to each connection with the next number, which it stores in the file `count`. It syncs
// that file unless its argument is "lazy".
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

int main(int count, char** arguments) {
  const int syncs = count < 2 || strcmp(arguments[1], "lazy") != 0;
  const int file = open("count", O_RDWR | O_CREAT, 0644), server = socket(AF_INET, SOCK_STREAM, 0);
  const struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(7000)};
  long number = 0;
  if (pread(file, &number, sizeof number, 0) < 0) return 1;
  if (bind(server, (const struct sockaddr*)&address, sizeof address) || listen(server, 8)) return 2;
  for (int client; (client = accept(server, 0, 0)) >= 0; close(client)) {
    ++number;
    if (pwrite(file, &number, sizeof number, 0) < 0 || (syncs && fsync(file))) return 3;
    dprintf(client, "%ld\n", number);
  }
}
