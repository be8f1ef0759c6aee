// What each system call does with its paths, which an Overlay must know before it translates them.
#pragma once

#include <fcntl.h>
#include <sys/inotify.h>
#include <sys/syscall.h>

#include "sim/programs/tracer/machine/overlay.h"
#include "sim/programs/tracer/ptrace/tracee.h"

namespace seedbed::tracer {

inline PathUse use_of_open(std::uint64_t flags) {
  const bool is_exclusive = (flags & (O_CREAT | O_EXCL)) == (O_CREAT | O_EXCL);
  const bool writes = (flags & (O_ACCMODE | O_TRUNC)) != 0;
  return {!is_exclusive && (flags & O_NOFOLLOW) == 0,
          writes ? PathUse::Effect::kChange : PathUse::Effect::kNone};
}

inline PathUse use_of_paths(const Call& call) {
  using enum PathUse::Effect;
  const auto lacks = [&](std::size_t argument, std::uint64_t flag) {
    return (call.arguments.at(argument) & flag) == 0;
  };
  switch (call.number) {
    case SYS_open: return use_of_open(call.arguments[1]);
    case SYS_openat: return use_of_open(call.arguments[2]);

    case SYS_newfstatat: return {lacks(3, AT_SYMLINK_NOFOLLOW)};
    case SYS_statx: return {lacks(2, AT_SYMLINK_NOFOLLOW)};
    case SYS_fchownat: return {lacks(4, AT_SYMLINK_NOFOLLOW)};
    case SYS_inotify_add_watch: return {lacks(2, IN_DONT_FOLLOW)};
    case SYS_bind:
    case SYS_lchown:
    case SYS_lgetxattr:
    case SYS_llistxattr:
    case SYS_lstat:
    case SYS_mkdir:
    case SYS_mkdirat:
    case SYS_mknod:
    case SYS_mknodat:
    case SYS_readlink:
    case SYS_readlinkat:
    case SYS_symlink:
    case SYS_symlinkat: return {false};

    case SYS_utimensat: return {lacks(3, AT_SYMLINK_NOFOLLOW), kChange};
    case SYS_linkat: return {!lacks(4, AT_SYMLINK_FOLLOW), kChange};
    case SYS_chmod:
    case SYS_creat:
    case SYS_fchmodat:
    case SYS_futimesat:
    case SYS_removexattr:
    case SYS_setxattr:
    case SYS_truncate:
    case SYS_utime:
    case SYS_utimes: return {true, kChange};
    case SYS_link:
    case SYS_lremovexattr:
    case SYS_lsetxattr: return {false, kChange};

    case SYS_rmdir:
    case SYS_unlink:
    case SYS_unlinkat: return {false, kRemove};
    case SYS_rename:
    case SYS_renameat:
    case SYS_renameat2: return {false, kMove};
    default: return {};
  }
}

}  // namespace seedbed::tracer
