// A preloaded library that lets a program in valgrind start itself. The path /proc/self/exe would
// start valgrind's tool, whereas reading that link gives the program.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <limits.h>
#include <spawn.h>
#include <string.h>
#include <unistd.h>

int posix_spawn(pid_t* child, const char* path, const posix_spawn_file_actions_t* actions,
                const posix_spawnattr_t* attributes, char* const arguments[],
                char* const environment[]) {
  char program[PATH_MAX] = {};
  if (strcmp(path, "/proc/self/exe") == 0 && readlink(path, program, sizeof program - 1) > 0) {
    path = program;
  }
  typeof(posix_spawn)* const spawn = dlsym(RTLD_NEXT, "posix_spawn");
  return spawn(child, path, actions, attributes, arguments, environment);
}
