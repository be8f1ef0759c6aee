// Stores an x in the file f and syncs it, with the kind of mapping that the argument names.
#define _GNU_SOURCE
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

// Returns the result of the sync.
int store(int file, const char* kind) {
  char* bytes = mmap(0, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (strcmp(kind, "protected") == 0) {
    mprotect(bytes, 1, PROT_READ | PROT_WRITE);
    *bytes = 'x';
    mprotect(bytes, 1, PROT_READ);
  } else if (strcmp(kind, "inherited") == 0) {
    if (fork() == 0) {
      *bytes = 'x';
      _exit(0);
    }
    wait(0);
  } else if (strcmp(kind, "moved") == 0) {
    bytes = mremap(bytes, 4096, 8192, MREMAP_MAYMOVE);
    bytes[4096] = 'x';
  } else if (strcmp(kind, "read-only") == 0) {
    *bytes = 'x';
    return msync(mmap(0, 1, PROT_READ, MAP_SHARED, open("f", O_RDONLY), 0), 1, MS_SYNC);
  }
  return fsync(file);
}

int main(int count, char** arguments) {
  if (store(open("f", O_RDWR), arguments[1]) != 0) return 1;
  write(1, "done\n", 5);
}
