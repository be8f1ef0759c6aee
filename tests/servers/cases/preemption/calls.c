// A worker makes one kind of call, and only then stores its result. The main thread sees the call's effect,
// and fails if the result is missing.    calls KIND
#define _GNU_SOURCE
#include <fcntl.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

static const char* kind;
static int ends[2], file;
static sem_t semaphore;
static volatile int has_begun, has_child, is_stored;

static int is(const char* name) { return strcmp(kind, name) == 0; }
static int is_stream(void) { return is("pipe") || is("eventfd") || is("socketpair"); }

static void* announce(void* unused) {
  has_child = 1;
  return unused;
}

static void* work(void* unused) {
  uint64_t word = 1;
  pthread_t child;
  has_begun = 1;
  if (is_stream() && write(ends[1], &word, sizeof word) < 0) abort();
  if (is("file") && write(file, &word, sizeof word) < 0) abort();
  if (is("blocked") && read(ends[0], &word, sizeof word) < 0) abort();
  if (is("close")) close(ends[1]);
  if (is("semaphore")) sem_post(&semaphore);
  if (is("mkdir")) mkdir("/tmp/made", 0700);
  if (is("lseek")) lseek(file, 8, SEEK_SET);
  if (is("yield")) sched_yield();
  if (is("clone")) pthread_create(&child, NULL, announce, NULL);
  is_stored = 1;
  return unused;
}

static int has_effect(void) {
  uint64_t word = 1;
  int unread = 0;
  if (is_stream() || is("close")) return read(ends[0], &word, sizeof word) >= 0;
  if (is("semaphore")) return sem_wait(&semaphore) == 0;
  usleep(1000);
  if (is("blocked")) return ioctl(ends[0], FIONREAD, &unread) == 0 && unread == 0;
  if (is("mkdir")) return access("/tmp/made", F_OK) == 0;
  if (is("file") || is("lseek")) return lseek(file, 0, SEEK_CUR) == 8;
  return is("clone") ? has_child : has_begun;
}

int main(int count, char** words) {
  pthread_t worker;
  kind = words[count - 1];
  file = open("/tmp/file", O_CREAT | O_RDWR, 0600);
  sem_init(&semaphore, 0, 0);
  if (is("eventfd")) ends[0] = ends[1] = eventfd(0, 0);
  else if (is("socketpair") ? socketpair(AF_UNIX, SOCK_STREAM, 0, ends) : pipe(ends)) abort();
  pthread_create(&worker, NULL, work, NULL);
  if (is("blocked") && (usleep(1000) != 0 || write(ends[1], "12345678", 8) < 0)) abort();
  while (!has_effect()) continue;
  return !is_stored;
}
