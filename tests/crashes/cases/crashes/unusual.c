// Stores an x in the file f, in the unusual way that the argument names.
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

_Alignas(4096) char data[4096] = "x";

// The sync covers the write only if the two requests are not in the same batch.
void write_and_sync(int file, long batch) {
  struct iocb put = {.aio_lio_opcode = IOCB_CMD_PWRITE, .aio_fildes = file,
                     .aio_buf = (long)data, .aio_nbytes = 512};
  struct iocb sync = {.aio_lio_opcode = IOCB_CMD_FSYNC, .aio_fildes = file}, *both[] = {&put, &sync};
  struct io_event events[2];
  long context = 0;
  syscall(SYS_io_setup, 2, &context);
  for (int i = 0; i < 2; i += batch) {
    syscall(SYS_io_submit, context, batch, both + i);
    syscall(SYS_io_getevents, context, batch, batch, events, 0);
  }
}

int main(int count, char** arguments) {
  const int file = open("f", O_RDWR | O_DIRECT);
  char* page = mmap(0, 4096, PROT_READ, MAP_SHARED, file, 0);
  if (strcmp(arguments[1], "mprotect") == 0) {
    mprotect(page, 4096, PROT_WRITE);
    *page = 'x';
  } else {
    syscall(SYS_io_uring_setup, 1, data);
    write_and_sync(file, strcmp(arguments[1], "aio-together") == 0 ? 2 : 1);
  }
}
