// usage FILE COMMAND...: runs the command, and writes the CPU seconds of all its processes and the
// peak resident KiB of the largest one to the file. It exits as a shell would report the command.
//
// Python cannot measure this, because the peak of a process begins at that of its parent.
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

static double seconds(struct timeval time) { return time.tv_sec + time.tv_usec * 1e-6; }

int main(int count, char** arguments) {
  if (count < 3) return 127;
  prctl(PR_SET_CHILD_SUBREAPER, 1);  // A process counts even if its parent does not wait for it.
  const pid_t command = fork();
  if (command == 0) execv(arguments[2], arguments + 2);
  int status = 0;
  if (command <= 0 || waitpid(command, &status, 0) < 0) {
    perror(arguments[2]);
    return 127;
  }
  while (wait(nullptr) > 0) {
  }
  struct rusage used;
  getrusage(RUSAGE_CHILDREN, &used);
  FILE* const file = fopen(arguments[1], "w");
  if (file == nullptr) return 127;
  fprintf(file, "%f %ld\n", seconds(used.ru_utime) + seconds(used.ru_stime), used.ru_maxrss);
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}
