// replay_log DISK LOG FILE_SYSTEM runs in the guest. It applies the log of dm-log-writes to the
// disk. After each write between the log's two marks, it mounts a copy and prints the files.
#define _GNU_SOURCE
#include <dirent.h>
#include <err.h>
#include <fcntl.h>
#include <linux/loop.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

enum { kSector = 512, kDiscard = 4, kMark = 8, kBtrfsSuperblock = 128, kLatestSetTime = 1000 };

static char buffer[1 << 24];

// The format is that of `text_of` in ../linux_states_test.cpp.
static void print_tree(const char* folder) {
  struct dirent** names;
  for (int i = 0, count = scandir(folder, &names, NULL, alphasort); i < count; ++i) {
    char path[600];
    struct stat status;
    if (names[i]->d_name[0] == '.') continue;
    snprintf(path, sizeof path, "%s/%s", folder, names[i]->d_name);
    if (lstat(path, &status) != 0) err(1, "%s", path);
    printf(" %s%c", path + 2, S_ISDIR(status.st_mode) ? '/' : '=');
    if (S_ISDIR(status.st_mode)) {
      print_tree(path);
      continue;
    }
    FILE* const file = fopen(path, "r");
    for (int last = getc(file), next, length = 1; last != EOF; last = next, ++length) {
      if ((next = getc(file)) != last) printf("%c*%d,", last ? last : '0', length), length = 0;
    }
    fclose(file);
    if ((status.st_mode & ALLPERMS) != 0644) printf("#%o", status.st_mode & ALLPERMS);
    if (status.st_mtime <= kLatestSetTime) printf("@%ld", status.st_mtime);
  }
}

static void copy_sparse(int from, int to) {
  ftruncate(to, lseek(from, 0, SEEK_END));
  for (off_t at = 0; (at = lseek(from, at, SEEK_DATA)) >= 0;) {
    const size_t size = MIN(lseek(from, at, SEEK_HOLE) - at, sizeof buffer);
    at += pwrite(to, buffer, pread(from, buffer, size, at), at);
  }
}

static void print_state(int disk, const char* file_system, const char* when) {
  const int copy = open("/mnt", O_RDWR | O_TMPFILE, 0644), loop = open("/dev/loop2", O_RDWR);
  copy_sparse(disk, copy);
  if (ioctl(loop, LOOP_SET_FD, copy) != 0) err(1, "/dev/loop2");
  printf("%s", when);
  if (mount("/dev/loop2", "/mnt/m", file_system, 0, "") == 0 && chdir("/mnt/m/d") == 0)
    print_tree(".");
  else printf(" cannot be mounted");
  puts("");
  chdir("/"), umount("/mnt/m");
  ioctl(loop, LOOP_CLR_FD), close(loop), close(copy);
}

int main(int count, char** arguments) {
  if (count != 4) errx(2, "expected a disk, a log and a file system");
  const int disk = open(arguments[1], O_RDWR), log = open(arguments[2], O_RDONLY);
  const char* const file_system = arguments[3];
  struct {
    uint64_t sector, sectors, flags;
  } entry;
  int marks = 0;
  for (off_t at = kSector; marks < 2; at += kSector) {
    if (pread(log, &entry, sizeof entry, at) <= 0) errx(1, "the log lacks a mark");
    marks += (entry.flags & kMark) != 0;
    if ((entry.flags & kDiscard) != 0 || entry.sectors == 0) continue;
    const ssize_t size = pread(log, buffer, entry.sectors * kSector, at + kSector);
    at += pwrite(disk, buffer, size, entry.sector * kSector);
    // Btrfs overwrites nothing else that is in use.
    if (marks == 1 && (strcmp(file_system, "btrfs") != 0 || entry.sector == kBtrfsSuperblock))
      print_state(disk, file_system, "during");
  }
  print_state(disk, file_system, "after");
}
