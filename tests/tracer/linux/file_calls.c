// Makes the file calls that its arguments name, such as "append f a 100" or "fsync f". The same
// program runs on Linux and in Seedbed.
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/btrfs.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

static char verb[20], path[100], other[100];
static long size, offset;
static int file;

static int is(const char* name) { return strcmp(verb, name) == 0; }
static int opened(int flags) { return file = open(path, flags, 0644); }
static int created(int flags) { return opened(O_WRONLY | O_CREAT | flags); }

static long put(int flags) {
  static _Alignas(4096) char data[1 << 20];
  return pwrite(created(flags), memset(data, other[0], size), size, offset);
}

static long store(void) {
  if (lseek(opened(O_RDWR), 0, SEEK_END) < offset + size) return -1;
  char* const bytes = mmap(NULL, offset + size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  memset(bytes + offset, other[0], size);
  return is("store-msync") ? msync(bytes, offset + size, MS_SYNC) : 0;
}

// Btrfs does this every 30 s: it commits its transaction, but writes no data. Others refuse it.
static long commit(void) {
  __u64 transaction;
  if (ioctl(opened(O_RDONLY), BTRFS_IOC_START_SYNC, &transaction) != 0) return 0;
  return ioctl(file, BTRFS_IOC_WAIT_SYNC, &transaction);
}

static long call(void) {
  const long number = atol(other);
  const struct timespec times[] = {{number, 0}, {number, 0}};
  const int punch = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
  if (is("append")) return put(O_APPEND);
  if (is("append-dsync")) return put(O_APPEND | O_DSYNC);
  if (is("append-direct")) return put(O_APPEND | O_DIRECT);
  if (is("rewrite")) return put(O_TRUNC);
  if (is("write")) return put(0);
  if (is("write-direct")) return put(O_DIRECT);
  if (is("store") || is("store-msync")) return store();
  if (is("reserve")) return fallocate(created(0), FALLOC_FL_KEEP_SIZE, 0, number);
  if (is("allocate")) return fallocate(created(0), 0, 0, number);
  if (is("punch")) return fallocate(opened(O_WRONLY), punch, number, size);
  if (is("resize")) return ftruncate(created(0), number);
  if (is("writeback")) return sync_file_range(opened(O_RDONLY), number, size, 7);
  if (is("fsync")) return fsync(opened(O_RDONLY));
  if (is("fdatasync")) return fdatasync(opened(O_RDONLY));
  if (is("syncfs")) return syncfs(opened(O_RDONLY));
  if (is("commit")) return commit();
  if (is("rename")) return rename(path, other);
  if (is("exchange")) return renameat2(AT_FDCWD, path, AT_FDCWD, other, RENAME_EXCHANGE);
  if (is("link")) return link(path, other);
  if (is("remove")) return remove(path);
  if (is("mkdir")) return mkdir(path, 0755);
  if (is("chmod")) return chmod(path, strtol(other, NULL, 8));
  if (is("utime")) return utimensat(AT_FDCWD, path, times, 0);
  return is("sleep") ? usleep(atol(path) * 1000) : -1;
}

int main(int count, char** arguments) {
  for (int i = 1; i < count; ++i) {
    size = offset = 0, file = -1;
    sscanf(arguments[i], "%19s %99s %99s %ld %ld", verb, path, other, &size, &offset);
    if (call() < 0) return perror(arguments[i]), 1;
    if (file >= 0) close(file);
  }
}
