// Changes a mapping of the file f in the steps that the arguments name. Some of them store a B for a
// moment. Then it stores an x, syncs the file, and prints a line.
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

void take_step(const char* step, char* bytes) {
  if (strcmp(step, "busy") == 0) {
    bytes[0] = 'B', bytes[1] = 1, bytes[0] = 0;
  } else if (strcmp(step, "harmless") == 0) {
    bytes[0] = 'A', bytes[0] = 0;
  } else if (strcmp(step, "count") == 0) {
    for (int i = 30; i < 80; ++i) bytes[0] = i;
  } else if (strcmp(step, "fill") == 0) {
    for (int i = 0; i < 999; ++i) bytes[i] = 1;
    long size = 9000;
    asm volatile("rep stosb" : "+D"(bytes), "+c"(size) : "a"(2));
  } else if (strcmp(step, "read") == 0) {
    int ends[2];
    pipe(ends);
    write(ends[1], "B", 1);
    read(ends[0], bytes, 1);
    bytes[0] = 0;
  } else if (strcmp(step, "getcwd") == 0) {
    getcwd(bytes + 20, 99);
  }
}

int main(int count, char** arguments) {
  const int file = open("f", O_RDWR);
  char* bytes = mmap(0, 65536, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  for (int i = 1; i < count; ++i) take_step(arguments[i], bytes);
  bytes[9] = 'x';
  fsync(file);
  write(1, "done\n", 5);
}
