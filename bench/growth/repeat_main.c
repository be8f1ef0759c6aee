// A preloaded library that calls a program's main() once for each line of stdin, whose arguments
// are separated by tabs. It prints each exit code as a line, and discards the program's own stdout.
//
// Valgrind then translates the program only once, which takes longer than most checks of a history.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <valgrind.h>

typedef int Main(int, char**, char**);
typedef int Start(Main*, int, char**, void*, void*, void*, void*);

static Main* program_main;

static int repeat(int, char** own_arguments, char** environment) {
  constexpr int kMostArguments = 64;
  const int exit_codes = dup(STDOUT_FILENO);
  dup2(open("/dev/null", O_WRONLY), STDOUT_FILENO);
  char line[4096];
  while (fgets(line, sizeof line, stdin) != nullptr) {
    char* arguments[kMostArguments + 1] = {own_arguments[0]};
    int count = 1;
    for (char* word = strtok(line, "\t\n"); word != nullptr; word = strtok(nullptr, "\t\n")) {
      if (count == kMostArguments) return 2;
      arguments[count++] = word;
    }
    const int code = program_main(count, arguments, environment);
    fflush(stdout);
    dprintf(exit_codes, "%d\n", code);
  }
  return 0;
}

int __libc_start_main(Main* main_function, int count, char** arguments, void* init, void* fini,
                      void* loader_fini, void* stack_end) {
  Start* const start = (Start*)dlsym(RTLD_NEXT, "__libc_start_main");
  // Valgrind's launcher loads this library too.
  const bool is_program = RUNNING_ON_VALGRIND;
  program_main = main_function;
  return start(is_program ? repeat : main_function, count, arguments, init, fini, loader_fini,
               stack_end);
}
