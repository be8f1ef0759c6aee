// Every system call, and how the tracer treats it. The dispatch, the seccomp filter, the log and
// the manual's list (../calls.md) all follow from this table.
#include <dirent.h>
#include <linux/aio_abi.h>
#include <linux/capability.h>
#include <poll.h>
#include <sched.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/msg.h>
#include <sys/resource.h>
#include <sys/sem.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/timex.h>
#include <sys/utsname.h>
#include <utime.h>

#include "sim/programs/tracer/syscalls/syscall.h"

#ifndef SYS_fchmodat2
#define SYS_fchmodat2 452
#endif

namespace seedbed::tracer {

// EMULATE(name, types...) calls `SyscallResult sys_name(Task&, types...)`, which it also declares.
// EMULATE_AS names another call's handler, and EMULATE_UNLESS runs natively if a test holds.
#define ROW(number, name, handler, test, ...)                                    \
  Syscall {                                                                      \
    number, name, Syscall::Treatment::kEmulated, 0,                              \
        [](Task& task) {                                                         \
          SyscallResult handler(Task & __VA_OPT__(, ) __VA_ARGS__); /* NOLINT */ \
          return call_handler(handler, task);                                    \
        },                                                                       \
        kArgumentKinds<__VA_ARGS__>, test                                        \
  }
#define EMULATE(name, ...) ROW(SYS_##name, #name, sys_##name, std::nullopt, __VA_ARGS__)
#define EMULATE_AS(name, other, ...) ROW(SYS_##name, #name, sys_##other, std::nullopt, __VA_ARGS__)
#define EMULATE_UNLESS(test, name, ...) ROW(SYS_##name, #name, sys_##name, test, __VA_ARGS__)
#define NATIVE(name) (Syscall{SYS_##name, #name, Syscall::Treatment::kNative})
#define FIXED(name, result) (Syscall{SYS_##name, #name, Syscall::Treatment::kFixed, result})
#define FIXED_UNLESS(test, name, result) \
  (Syscall{SYS_##name, #name, Syscall::Treatment::kFixed, result, nullptr, {}, test})
#define DECLINE(name) (Syscall{SYS_##name, #name, Syscall::Treatment::kDeclined})
#define UNSUPPORTED(name) (Syscall{SYS_##name, #name, Syscall::Treatment::kUnsupported})

template <class T>
using Ptr = UserPtr<T>;
using Bytes = UserPtr<char>;
using Text = UserString;
using Size = std::size_t;

/// With these, a child would escape the tracer or see another machine.
constexpr unsigned kEscapes = CLONE_UNTRACED | CLONE_PARENT | CLONE_NEWNS | CLONE_NEWUSER |
                              CLONE_NEWPID | CLONE_NEWNET | CLONE_NEWIPC | CLONE_NEWUTS |
                              CLONE_NEWCGROUP;

// clang-format off
const Syscall kSyscalls[] = {
    // Memory: disk.cpp, shared_memory.cpp. Paging is not simulated.
    EMULATE_UNLESS(lacks_bits(3, MAP_SHARED), mmap, Ptr<std::byte>, Size, Flags, Flags, int),
    EMULATE(msync, Ptr<std::byte>, Size, Flags),
    EMULATE(shmget, int, Size, Flags),
    EMULATE(shmat, int, Ptr<std::byte>, Flags),
    EMULATE(shmctl, int, int, Ptr<shmid_ds>),
    NATIVE(brk), NATIVE(mprotect), NATIVE(munmap), NATIVE(mremap), NATIVE(madvise), NATIVE(mincore),
    NATIVE(membarrier), NATIVE(memfd_create), NATIVE(shmdt), NATIVE(get_mempolicy),
    NATIVE(set_mempolicy), NATIVE(mbind), NATIVE(pkey_alloc), NATIVE(pkey_free),
    NATIVE(pkey_mprotect),
    FIXED(mlock, 0), FIXED(mlock2, 0), FIXED(mlockall, 0), FIXED(munlock, 0), FIXED(munlockall, 0),

    // Reading and writing: read_write.cpp, splice.cpp.
    EMULATE(read, int, Bytes, Size),
    EMULATE(readv, int, Ptr<iovec>, Size),
    EMULATE(pread64, int, Bytes, Size, off_t),
    EMULATE(preadv, int, Ptr<iovec>, Size, off_t),
    EMULATE(preadv2, int, Ptr<iovec>, Size, off_t, off_t, Flags),
    EMULATE(write, int, Bytes, Size),
    EMULATE(writev, int, Ptr<iovec>, Size),
    EMULATE(pwrite64, int, Bytes, Size, off_t),
    EMULATE(pwritev, int, Ptr<iovec>, Size, off_t),
    EMULATE(pwritev2, int, Ptr<iovec>, Size, off_t, off_t, Flags),
    EMULATE(sendfile, int, int, Ptr<off_t>, Size),
    EMULATE(splice, int, Ptr<off_t>, int, Ptr<off_t>, Size, Flags),
    EMULATE(tee, int, int, Size, Flags),
    EMULATE(vmsplice, int, Ptr<iovec>, Size, Flags),
    EMULATE(copy_file_range, int, Ptr<off_t>, int, Ptr<off_t>, Size, Flags),
    NATIVE(lseek), NATIVE(fadvise64), NATIVE(readahead),

    // The disk: disk.cpp. sync_file_range promises no durability.
    EMULATE(ftruncate, int, off_t),
    EMULATE(fallocate, int, Flags, off_t, off_t),
    EMULATE(fsync, int),
    EMULATE(fdatasync, int),
    EMULATE(sync),
    EMULATE(syncfs, int),
    NATIVE(sync_file_range),

    // Native asynchronous I/O: async_io.cpp.
    EMULATE(io_setup, Flags, Ptr<std::uintptr_t>),
    EMULATE(io_destroy, Ptr<std::byte>),
    EMULATE(io_submit, Ptr<std::byte>, long, Ptr<std::uintptr_t>),
    EMULATE(io_cancel, Ptr<std::byte>, Ptr<iocb>),
    EMULATE(io_getevents, Ptr<std::byte>, long, long, Ptr<io_event>, Ptr<timespec>),
    EMULATE(io_pgetevents, Ptr<std::byte>, long, long, Ptr<io_event>, Ptr<timespec>, Ptr<iovec>),

    // Descriptors: descriptor.cpp.
    EMULATE(close, int),
    EMULATE(close_range, Flags, Flags, Flags),
    EMULATE(dup, int),
    EMULATE(dup2, int, int),
    EMULATE(dup3, int, int, Flags),
    EMULATE_UNLESS(is_between(1, F_GETFD, F_GETFL), fcntl, int, int, long),
    EMULATE(flock, int, Flags),
    EMULATE(ioctl, int, Flags, Ptr<int>),
    NATIVE(pipe), NATIVE(pipe2), NATIVE(eventfd), NATIVE(eventfd2), NATIVE(inotify_init),
    NATIVE(inotify_init1), NATIVE(inotify_rm_watch),

    // Paths: path.cpp, inotify.cpp.
    EMULATE(openat, int, Text, Flags, Flags),
    EMULATE(open, Text, Flags, Flags),
    EMULATE(creat, Text, Flags),
    EMULATE(truncate, Text, off_t),
    EMULATE(mkdirat, int, Text, Flags),
    EMULATE(mkdir, Text, Flags),
    EMULATE(mknodat, int, Text, Flags),
    EMULATE(mknod, Text, Flags),
    EMULATE(symlinkat, Text, int, Text),
    EMULATE(symlink, Text, Text),
    EMULATE(linkat, int, Text, int, Text, Flags),
    EMULATE(link, Text, Text),
    EMULATE(unlinkat, int, Text, Flags),
    EMULATE(unlink, Text),
    EMULATE(rmdir, Text),
    EMULATE(renameat2, int, Text, int, Text, Flags),
    EMULATE(renameat, int, Text, int, Text),
    EMULATE(rename, Text, Text),
    EMULATE(readlinkat, int, Text, Bytes, int),
    EMULATE(readlink, Text, Bytes, int),
    EMULATE(faccessat, int, Text, Flags),
    EMULATE(access, Text, Flags),
    EMULATE(chdir, Text),
    EMULATE(getcwd, Bytes, Size),
    EMULATE(inotify_add_watch, int, Text, Flags),
    NATIVE(fchdir), NATIVE(umask),

    // The status of files: status.cpp, listing.cpp, attributes.cpp.
    EMULATE(newfstatat, int, Text, Ptr<struct stat>, Flags),
    EMULATE(stat, Text, Ptr<struct stat>),
    EMULATE(lstat, Text, Ptr<struct stat>),
    EMULATE(fstat, int, Ptr<struct stat>),
    EMULATE(statx, int, Text, Flags, Flags, Ptr<struct statx>),
    EMULATE(statfs, Text, Ptr<struct statfs>),
    EMULATE(fstatfs, int, Ptr<struct statfs>),
    EMULATE(getdents64, int, Ptr<dirent64>, int),
    EMULATE(fchmodat, int, Text, Flags),
    EMULATE(chmod, Text, Flags),
    EMULATE(fchmod, int, Flags),
    EMULATE(fchownat, int, Text, int, int, Flags),
    EMULATE(chown, Text, int, int),
    EMULATE(lchown, Text, int, int),
    EMULATE(fchown, int, int, int),
    EMULATE(utimensat, int, Text, Ptr<timespec>, Flags),
    EMULATE(futimesat, int, Text, Ptr<timeval>),
    EMULATE(utimes, Text, Ptr<timeval>),
    EMULATE(utime, Text, Ptr<utimbuf>),
    EMULATE(setxattr, Text, Text, Bytes, Size, Flags),
    EMULATE(lsetxattr, Text, Text, Bytes, Size, Flags),
    EMULATE(fsetxattr, int, Text, Bytes, Size, Flags),
    EMULATE(getxattr, Text, Text, Bytes, Size),
    EMULATE(lgetxattr, Text, Text, Bytes, Size),
    EMULATE(fgetxattr, int, Text, Bytes, Size),
    EMULATE(listxattr, Text, Bytes, Size),
    EMULATE(llistxattr, Text, Bytes, Size),
    EMULATE(flistxattr, int, Bytes, Size),
    EMULATE(removexattr, Text, Text),
    EMULATE(lremovexattr, Text, Text),
    EMULATE(fremovexattr, int, Text),

    // Sockets: socket.cpp, socket_options.cpp, messages.cpp.
    EMULATE(socket, int, Flags, int),
    EMULATE(bind, int, Ptr<sockaddr>, int),
    EMULATE(listen, int, int),
    EMULATE(connect, int, Ptr<sockaddr>, int),
    EMULATE(accept4, int, Ptr<sockaddr>, Ptr<socklen_t>, Flags),
    EMULATE(accept, int, Ptr<sockaddr>, Ptr<socklen_t>),
    EMULATE(shutdown, int, int),
    EMULATE(getsockname, int, Ptr<sockaddr>, Ptr<socklen_t>),
    EMULATE(getpeername, int, Ptr<sockaddr>, Ptr<socklen_t>),
    EMULATE(setsockopt, int, int, int, Bytes, int),
    EMULATE(getsockopt, int, int, int, Bytes, Ptr<socklen_t>),
    EMULATE(sendto, int, Bytes, Size, Flags, Ptr<sockaddr>, int),
    EMULATE(sendmsg, int, Ptr<msghdr>, Flags),
    EMULATE(sendmmsg, int, Ptr<mmsghdr>, Flags, Flags),
    EMULATE(recvfrom, int, Bytes, Size, Flags, Ptr<sockaddr>, Ptr<socklen_t>),
    EMULATE(recvmsg, int, Ptr<msghdr>, Flags),
    EMULATE(recvmmsg, int, Ptr<mmsghdr>, Flags, Flags, Ptr<timespec>),
    EMULATE_UNLESS(is_between(0, AF_UNIX, AF_UNIX), socketpair, int, Flags, int, Ptr<int>),

    // Waiting: poll.cpp, epoll.cpp, futex.cpp.
    EMULATE(poll, Ptr<pollfd>, Flags, int),
    EMULATE(ppoll, Ptr<pollfd>, Flags, Ptr<timespec>, Ptr<SignalSet>, Size),
    EMULATE(select, int, Ptr<fd_set>, Ptr<fd_set>, Ptr<fd_set>, Ptr<timeval>),
    EMULATE(pselect6, int, Ptr<fd_set>, Ptr<fd_set>, Ptr<fd_set>, Ptr<timespec>, Ptr<iovec>),
    EMULATE(epoll_create, int),
    EMULATE(epoll_create1, Flags),
    EMULATE(epoll_ctl, int, int, int, Ptr<epoll_event>),
    EMULATE(epoll_wait, int, Ptr<epoll_event>, int, int),
    EMULATE(epoll_pwait, int, Ptr<epoll_event>, int, int, Ptr<SignalSet>, Size),
    EMULATE(epoll_pwait2, int, Ptr<epoll_event>, int, Ptr<timespec>, Ptr<SignalSet>, Size),
    EMULATE(futex, Ptr<std::uint32_t>, Flags, int, Ptr<timespec>, Ptr<std::uint32_t>, Flags),

    // System V semaphores and message queues: semaphore.cpp, message_queue.cpp.
    EMULATE(semget, int, int, Flags),
    EMULATE(semop, int, Ptr<sembuf>, Flags),
    EMULATE(semtimedop, int, Ptr<sembuf>, Flags, Ptr<timespec>),
    EMULATE(semctl, int, int, int, Size),
    EMULATE(msgget, int, Flags),
    EMULATE(msgsnd, int, Ptr<long>, Size, Flags),
    EMULATE(msgrcv, int, Ptr<long>, Size, long, Flags),
    EMULATE(msgctl, int, int, Ptr<msqid_ds>),

    // Time: time.cpp, timer.cpp.
    EMULATE(clock_gettime, int, Ptr<timespec>),
    EMULATE(gettimeofday, Ptr<timeval>, Ptr<struct timezone>),
    EMULATE(time, Ptr<time_t>),
    EMULATE(times, Ptr<tms>).with_note("The CPU times are 0."),
    EMULATE(getrusage, int, Ptr<rusage>).with_note("All counters are 0."),
    EMULATE(sysinfo, Ptr<struct sysinfo>)
        .with_note("The memory is always 8 GiB, of which half is free."),
    EMULATE(adjtimex, Ptr<timex>).with_note("It only reads the clock."),
    EMULATE(clock_adjtime, int, Ptr<timex>),
    NATIVE(clock_getres),
    EMULATE(nanosleep, Ptr<timespec>, Ptr<timespec>),
    EMULATE(clock_nanosleep, int, Flags, Ptr<timespec>, Ptr<timespec>),
    EMULATE(sched_yield),
    EMULATE(alarm, int),
    EMULATE(getitimer, int, Ptr<itimerval>),
    EMULATE(setitimer, int, Ptr<itimerval>, Ptr<itimerval>),
    EMULATE(timer_create, int, Ptr<sigevent>, Ptr<int>),
    EMULATE(timer_settime, int, Flags, Ptr<itimerspec>, Ptr<itimerspec>),
    EMULATE(timer_gettime, int, Ptr<itimerspec>),
    EMULATE(timer_getoverrun, int),
    EMULATE(timer_delete, int),
    EMULATE(timerfd_create, int, Flags),
    EMULATE(timerfd_settime, int, Flags, Ptr<itimerspec>, Ptr<itimerspec>),
    EMULATE(timerfd_gettime, int, Ptr<itimerspec>),

    // Processes: process.cpp, exec.cpp. The tracer sees new threads and processes as events.
    FIXED_UNLESS(lacks_bits(0, kEscapes), clone, -EPERM)
        .with_note("It creates threads and processes, but refuses flags that escape the tracer."),
    NATIVE(fork), NATIVE(vfork),
    EMULATE(execve, Text, Ptr<char*>, Ptr<char*>),
    EMULATE(exit, int),
    EMULATE(exit_group, int),
    EMULATE(wait4, int, Ptr<int>, Flags, Ptr<rusage>),
    EMULATE(waitid, int, int, Ptr<siginfo_t>, Flags, Ptr<rusage>),
    EMULATE(getpid), EMULATE(gettid), EMULATE(getppid), EMULATE(getpgrp), EMULATE(setsid),
    EMULATE(getpgid, int),
    EMULATE(setpgid, int, int),
    EMULATE(getsid, int),
    EMULATE(prctl, int, long),
    NATIVE(arch_prctl), NATIVE(set_tid_address), NATIVE(set_robust_list), NATIVE(personality),
    NATIVE(restart_syscall),

    // Signals: signal.cpp.
    EMULATE(kill, int, int),
    EMULATE(tkill, int, int),
    EMULATE(tgkill, int, int, int),
    EMULATE(rt_sigqueueinfo, int, int, Ptr<siginfo_t>),
    EMULATE(rt_tgsigqueueinfo, int, int, int, Ptr<siginfo_t>),
    EMULATE(pidfd_open, int, Flags),
    EMULATE(pidfd_send_signal, int, int, Ptr<siginfo_t>, Flags),
    EMULATE(pause),
    EMULATE(rt_sigsuspend, Ptr<SignalSet>, Size),
    EMULATE(rt_sigtimedwait, Ptr<SignalSet>, Ptr<siginfo_t>, Ptr<timespec>, Size),
    EMULATE(signalfd4, int, Ptr<SignalSet>, Size, Flags),
    EMULATE(signalfd, int, Ptr<SignalSet>, Size),
    NATIVE(rt_sigaction), NATIVE(rt_sigprocmask), NATIVE(rt_sigreturn), NATIVE(rt_sigpending),
    NATIVE(sigaltstack),

    // The machine, priorities, the user and limits: identity.cpp.
    EMULATE(uname, Ptr<utsname>).with_note("The kernel is always Linux 6.1.0."),
    EMULATE(getrandom, Bytes, Size, Flags),
    EMULATE(getcpu, Ptr<unsigned>, Ptr<unsigned>).with_note("It always returns CPU 0."),
    EMULATE(sched_getaffinity, int, Flags, Ptr<std::uint64_t>),
    EMULATE(sched_getparam, int, Ptr<int>),
    EMULATE(getpriority, int, int),
    EMULATE(setpriority, int, int, int).with_note("The priority is stored, and has no effect."),
    NATIVE(sched_get_priority_max), NATIVE(sched_get_priority_min),
    EMULATE(sched_setaffinity, int, Flags, Ptr<std::byte>).with_note("The mask has no effect."),
    FIXED(sched_setparam, 0), FIXED(sched_setattr, 0),
    FIXED(sched_setscheduler, 0), FIXED(sched_getscheduler, 0), FIXED(ioprio_set, 0),
    FIXED(ioprio_get, 0),
    EMULATE(getuid), EMULATE_AS(geteuid, getuid), EMULATE_AS(setfsuid, getuid),
    EMULATE(getgid), EMULATE_AS(getegid, getgid), EMULATE_AS(setfsgid, getgid),
    FIXED(capset, 0),
    EMULATE(setgroups).with_note("It has no effect, and fails unless an image runs as root."),
    EMULATE(getgroups, int),
    EMULATE(capget, Ptr<__user_cap_header_struct>, Ptr<__user_cap_data_struct>)
        .with_note("The user has no capabilities."),
    EMULATE(getresuid, Ptr<uid_t>, Ptr<uid_t>, Ptr<uid_t>),
    EMULATE(getresgid, Ptr<uid_t>, Ptr<uid_t>, Ptr<uid_t>),
    EMULATE(setuid, int),
    EMULATE(setgid, int),
    EMULATE(setreuid, int, int),
    EMULATE(setregid, int, int),
    EMULATE(setresuid, int, int, int),
    EMULATE(setresgid, int, int, int),
    EMULATE(prlimit64, int, int, Ptr<rlimit>, Ptr<rlimit>),
    EMULATE(getrlimit, int, Ptr<rlimit>),
    EMULATE(setrlimit, int, Ptr<rlimit>),

    // These fail as they do for a user without privileges.
    FIXED(mount, -EPERM), FIXED(umount2, -EPERM), FIXED(chroot, -EPERM), FIXED(pivot_root, -EPERM),
    FIXED(unshare, -EPERM), FIXED(setns, -EPERM), FIXED(reboot, -EPERM), FIXED(swapon, -EPERM),
    FIXED(swapoff, -EPERM), FIXED(sethostname, -EPERM), FIXED(setdomainname, -EPERM),
    FIXED(settimeofday, -EPERM), FIXED(clock_settime, -EPERM),
    FIXED(init_module, -EPERM), FIXED(finit_module, -EPERM), FIXED(delete_module, -EPERM),
    FIXED(acct, -EPERM), FIXED(syslog, -EPERM), FIXED(bpf, -EPERM), FIXED(iopl, -EPERM),
    FIXED(ioperm, -EPERM), FIXED(perf_event_open, -EPERM), FIXED(vhangup, -EPERM),
    FIXED(kexec_load, -EPERM), FIXED(kexec_file_load, -EPERM), FIXED(open_by_handle_at, -EPERM),
    FIXED(fsopen, -EPERM), FIXED(fsmount, -EPERM), FIXED(fspick, -EPERM), FIXED(move_mount, -EPERM),
    FIXED(mount_setattr, -EPERM),

    // The C library tries these, and has another way: newer_calls.cpp.
    EMULATE(rseq).with_note("It fails with ENOSYS: a gap, except in the C library's probe."),
    EMULATE(clone3).with_note("It fails with ENOSYS: a gap, unless the thread uses `clone`."),
    EMULATE(faccessat2, int, Text, Flags, Flags).with_note("It refuses all flags but AT_EACCESS."),

    // Optional features, on which a program may insist.
    DECLINE(io_uring_setup), DECLINE(io_uring_enter), DECLINE(io_uring_register),
    DECLINE(openat2), DECLINE(seccomp), DECLINE(fchmodat2),
    DECLINE(execveat), DECLINE(pidfd_getfd), DECLINE(userfaultfd),
    DECLINE(keyctl), DECLINE(add_key), DECLINE(request_key), DECLINE(move_pages),
    DECLINE(migrate_pages), DECLINE(set_mempolicy_home_node), DECLINE(landlock_create_ruleset),
    DECLINE(landlock_add_rule), DECLINE(landlock_restrict_self), DECLINE(sched_getattr),
    DECLINE(name_to_handle_at), DECLINE(get_robust_list), DECLINE(futex_waitv), DECLINE(kcmp),
    DECLINE(fanotify_init), DECLINE(fanotify_mark), DECLINE(memfd_secret), DECLINE(quotactl),
    DECLINE(quotactl_fd), DECLINE(process_madvise), DECLINE(process_mrelease), DECLINE(open_tree),
    DECLINE(fsconfig),

    // Every Linux has these, so a program would not expect them to fail.
    UNSUPPORTED(mq_open), UNSUPPORTED(mq_unlink), UNSUPPORTED(mq_timedsend),
    UNSUPPORTED(mq_timedreceive), UNSUPPORTED(mq_notify), UNSUPPORTED(mq_getsetattr),
    UNSUPPORTED(ptrace), UNSUPPORTED(process_vm_readv), UNSUPPORTED(process_vm_writev),
    UNSUPPORTED(getdents), UNSUPPORTED(ustat), UNSUPPORTED(sysfs), UNSUPPORTED(modify_ldt),
    UNSUPPORTED(remap_file_pages), UNSUPPORTED(sched_rr_get_interval),
};
// clang-format on

std::span<const Syscall> syscall_table() { return kSyscalls; }

}  // namespace seedbed::tracer
