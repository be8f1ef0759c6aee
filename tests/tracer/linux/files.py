"""Files: their times, attributes, space and names."""
import mmap
import os
import stat
import struct
import time

from probe import AT_FDCWD, attempt, buffer, host_needs, libc, longs, probe, variants

TICK = 0.025  # File times come from a coarse clock.
UTIME_NOW, UTIME_OMIT = (1 << 30) - 1, (1 << 30) - 2
KEEP_SIZE, PUNCH_HOLE, ZERO_RANGE = 1, 2, 16
NOREPLACE, EXCHANGE = 1, 2


def created(name="file", contents=b"0123456789"):
    file = os.open(name, os.O_RDWR | os.O_CREAT, 0o666)
    os.pwrite(file, contents, 0)
    return file


def contents(name="file"):
    with open(name, "rb") as file:
        return file.read()


def times(file="file"):
    status = os.stat(file)
    return status.st_atime_ns, status.st_mtime_ns


CHANGES = dict(
    write=lambda file: os.write(file, b"x"), empty_write=lambda file: os.write(file, b""),
    read=lambda file: os.read(file, 1), sync=os.fsync, ftruncate=lambda file: os.ftruncate(file, 3),
    truncate=lambda _: os.truncate("d/file", 30),
    open_truncate=lambda _: os.open("d/file", os.O_RDWR | os.O_TRUNC),
    open_existing=lambda _: os.open("d/file", os.O_CREAT),
    touch=lambda _: os.utime("d/file"), touch_descriptor=os.utime, chmod=lambda file: os.chmod(file, 0o600),
    link=lambda _: os.link("d/file", "d/new"), rename=lambda _: os.rename("d/file", "d/new"),
    unlink=lambda _: os.unlink("d/file"), create=lambda _: created("d/new"),
    mkdir=lambda _: os.mkdir("d/new"),
    symlink=lambda _: os.symlink("file", "d/new"), failed_mkdir=lambda _: attempt(os.mkdir, "d/file"))


@variants(probe, **CHANGES)
def times_after(change):
    """Yields whether the modification and change times advance, for a file and for its directory."""
    os.mkdir("d")
    file = created("d/file")
    before = os.stat(file), os.stat("d")
    time.sleep(TICK)
    change(file)
    for old, new in zip(before, (os.stat(file), os.stat("d"))):
        yield new.st_mtime_ns > old.st_mtime_ns, new.st_ctime_ns > old.st_ctime_ns


@probe
def times_follow_the_wall_clock():
    before = time.time_ns()  # Floats would round the two kinds of time differently.
    status = os.stat(created())
    for value in status.st_atime_ns, status.st_mtime_ns, status.st_ctime_ns:
        yield before - round(TICK * 10**9) <= value <= time.time_ns()


@probe
def setting_times():
    file = created()
    yield os.utime("file", ns=(5_000_000_001, 6_000_000_002)), times()
    yield libc("futimens", file, longs(0, UTIME_OMIT, 7, 0)), times(file)
    yield libc("utimensat", AT_FDCWD, b"file", longs(8, 0, 0, UTIME_NOW), 0)
    yield times()[0], times()[1] != 7 * 10**9
    yield libc("syscall", 235, b"file", longs(1, 2, 3, 4)), times()  # utimes
    yield libc("syscall", 132, b"file", longs(11, 12)), times()  # utime
    yield os.rename("file", "new"), os.fsync(file), times("new"), os.utime(".", (1, 2)), times(".")
    os.symlink("new", "link")
    yield os.utime("link", (3, 4), follow_symlinks=False), os.lstat("link").st_mtime, times("new")


@probe
def statx_agrees_with_stat():
    status, extended = os.stat(created()), buffer()
    yield libc("statx", AT_FDCWD, b"file", 0, 0x7ff, extended)
    yield struct.unpack_from("16xIIIH2xQQ", extended) == (
        status.st_nlink, status.st_uid, status.st_gid, status.st_mode, status.st_ino, status.st_size)
    yield struct.unpack_from("qI", extended, 112) == divmod(status.st_mtime_ns, 10**9)
    yield status.st_uid == os.getuid(), [entry.inode() for entry in os.scandir()] == [status.st_ino]


@probe
def extended_attributes():
    file = created()
    host_needs(attempt(os.setxattr, ".", "user.test", b"") is None, "user xattrs in the temporary folder")

    def listed(path):
        return sorted(name for name in os.listxattr(path) if name.startswith("user."))

    yield attempt(os.getxattr, file, "user.a"), attempt(os.setxattr, file, "user.a", b"", os.XATTR_REPLACE)
    yield os.setxattr("file", "user.a", b"one"), attempt(os.setxattr, file, "user.a", b"", os.XATTR_CREATE)
    yield libc("fgetxattr", file, b"user.a", 0, 0), libc("fgetxattr", file, b"user.a", buffer(), 1)
    yield os.setxattr(file, "user.b", b""), os.rename("file", "new")
    yield listed("new"), os.getxattr("new", "user.a")
    yield os.removexattr("new", "user.a"), attempt(os.removexattr, file, "user.a"), listed(file)
    yield attempt(os.setxattr, file, "other.a", b""), attempt(os.setxattr, file, "trusted.a", b"")


@probe
def extended_attributes_follow_the_inode():
    file = created()
    host_needs(attempt(os.setxattr, file, "user.a", b"x") is None, "user xattrs in the temporary folder")
    os.link("file", "hard")
    os.symlink("file", "soft")
    yield os.getxattr("hard", "user.a"), os.getxattr("soft", "user.a")
    yield attempt(os.getxattr, "soft", "user.a", follow_symlinks=False)
    yield attempt(os.setxattr, "soft", "user.a", b"", follow_symlinks=False)
    yield attempt(os.getxattr, os.open("file", os.O_PATH), "user.a")
    yield os.unlink("file"), attempt(os.getxattr, created(), "user.a"), os.getxattr(file, "user.a")
    host_needs(os.getuid() != 0, "a user other than root")
    yield os.chmod(file, 0o400), attempt(os.setxattr, file, "user.a", b""), os.getxattr(file, "user.a")
    yield os.chmod(file, 0o200), attempt(os.getxattr, file, "user.a"), os.removexattr(file, "user.a")


@variants(probe, flock=lambda file: libc("flock", file, 6),
          open_file_lock=lambda file: libc("fcntl", file, 37, struct.pack("h30x", 1)))
def a_lock_ends_with_the_last_duplicate(lock):
    file, other = created(), created()
    yield os.write(file, b"x"), lock(file), lock(other)
    copy, high = os.dup(file), os.dup2(file, 50)
    yield os.close(file), os.write(copy, b"y"), os.close(copy), os.write(high, b"z"), lock(other)
    yield libc("dup2", 99, high), libc("dup3", other, high, 1), libc("dup2", other, 1 << 30), lock(other)
    yield os.dup2(other, high), lock(other), contents()


@probe
def a_punched_hole_can_be_found():
    file, page = created(contents=b"x" * (3 << 16)), 1 << 16
    result = libc("fallocate", file, KEEP_SIZE | PUNCH_HOLE, page, page)
    host_needs(result != "ENOTSUP", "punching holes in the temporary folder")
    yield result, os.lseek(file, 0, os.SEEK_HOLE), os.lseek(file, page, os.SEEK_DATA)
    yield os.fstat(file).st_blocks * 512 < 3 * page, os.pread(file, 2, page - 1)
    yield libc("fallocate", file, PUNCH_HOLE, 0, 1), libc("fallocate", file, KEEP_SIZE | PUNCH_HOLE, 0, 0)


@variants(probe, extend=0, keep_size=KEEP_SIZE, punch_hole=KEEP_SIZE | PUNCH_HOLE, zero_range=ZERO_RANGE)
def fallocate(mode):
    file = created(contents=b"x" * 10000)
    result = libc("fallocate", file, mode, 100, 20000)
    host_needs(result != "ENOTSUP", "this mode of fallocate in the temporary folder")
    yield result, os.fstat(file).st_size, contents().count(b"x")


@probe
def holes():
    file = created()
    yield os.pwrite(file, b"x", 1 << 20), os.pread(file, 4, 5000), os.lseek(file, 0, os.SEEK_DATA)
    yield os.lseek(file, 1 << 20, os.SEEK_HOLE), attempt(os.lseek, file, 1 << 21, os.SEEK_DATA)


@variants(probe, plain=0, no_replace=NOREPLACE, exchange=EXCHANGE)
def rename(flags):
    def move(old, new):
        return libc("renameat2", AT_FDCWD, old.encode(), AT_FDCWD, new.encode(), flags)

    for name in "abc":
        created(name, name.encode())
    os.makedirs("full/inner")
    os.mkdir("empty")
    yield move("a", "b"), contents("b"), move("c", "new"), move("missing", "b"), move("b", "b")
    yield move("full", "full/inner/x"), move("empty", "full"), move("b", "empty"), move("full", "b")
    yield sorted((entry.name, entry.is_dir()) for entry in os.scandir())


@probe
def unlinked_file_stays_usable():
    file = created()
    yield os.unlink("file"), os.pwrite(file, b"ab", 9), os.fsync(file), os.pread(file, 99, 0)
    yield os.fstat(file).st_nlink, os.listdir()


@probe
def anonymous_file():
    file = attempt(os.open, ".", os.O_TMPFILE | os.O_RDWR)
    host_needs(file != "ENOTSUP", "O_TMPFILE in the temporary folder")
    yield os.write(file, b"x"), os.listdir()
    yield libc("linkat", AT_FDCWD, b"/proc/self/fd/%d" % file, AT_FDCWD, b"file", 0x400), contents()


@probe
def append():
    created()
    file = os.open("file", os.O_WRONLY | os.O_APPEND)
    yield os.write(file, b"a"), os.pwrite(file, b"b", 0), os.lseek(file, 0, os.SEEK_CUR)
    yield os.pwritev(os.open("file", os.O_WRONLY), [b"c", b"d"], 0, os.RWF_APPEND | os.RWF_DSYNC), contents()


@probe
def copying():
    source, target, (reader, writer) = created(), created("copy", b""), os.pipe()
    yield libc("copy_file_range", source, longs(2), target, 0, 3, 0), libc("sendfile", target, source, 0, 2)
    yield libc("splice", source, longs(8), writer, 0, 9, 0), libc("splice", reader, 0, target, 0, 9, 0)
    yield contents("copy"), os.lseek(source, 0, os.SEEK_CUR)


@probe
def mappings():
    file = created()
    shared, private = mmap.mmap(file, 10), mmap.mmap(file, 10, mmap.MAP_PRIVATE)
    shared[0:2], private[4:6] = b"ab", b"cd"
    yield contents(), os.pwrite(file, b"z", 9), shared[:], shared.flush(), shared.resize(12), contents()


@probe
def syncs():
    file = created()
    for target in file, os.open("file", os.O_RDONLY), os.open(".", os.O_RDONLY), os.open("file", os.O_PATH):
        yield libc("fsync", target), libc("fdatasync", target), libc("sync_file_range", target, 0, 0, 7)
    yield libc("fsync", os.pipe()[0]), libc("fsync", os.open("/dev/null", os.O_WRONLY))


@probe
def modes():
    os.umask(0o027)
    file = created()
    os.mkdir("d")
    yield [stat.filemode(os.stat(name).st_mode) for name in ("file", "d")]
    yield os.chmod(file, 0o400), stat.filemode(os.stat("file").st_mode), os.write(file, b"x")
    yield os.access("file", os.X_OK), os.chown("file", os.getuid(), os.getgid())


@probe
def giving_a_file_away():
    host_needs(os.getuid() != 0, "a user other than root")
    yield attempt(os.chown, created(), 0, 0)


@probe
def permissions_are_enforced():
    host_needs(os.getuid() != 0, "a user other than root")
    os.chmod(created(), 0o400)
    os.mkdir("d", 0o500)
    yield attempt(os.truncate, "file", 0), os.access("file", os.W_OK), attempt(os.mkdir, "d/e")


@probe
def path_resolution():
    created()
    os.makedirs("d/e")
    os.symlink("d/e", "link")
    os.symlink("loop", "loop")
    os.symlink(os.getcwd() + "/file", "absolute")
    for path in ["", "x" * 256] + "file/ file/x link/../e link/../../file loop absolute d//./e/".split():
        yield attempt(lambda: stat.filemode(os.stat(path).st_mode))
    yield os.readlink("absolute") == os.getcwd() + "/file", attempt(os.readlink, "file")
    folder = os.open("d", os.O_RDONLY)
    yield os.rename("d", "moved"), os.mkdir("new", dir_fd=folder), sorted(os.listdir("moved"))
    yield os.chdir("moved/new"), os.getcwd()[-10:], os.rmdir("../new"), attempt(os.getcwd), attempt(created)


@probe
def direct_io():
    file, page = attempt(os.open, "file", os.O_RDWR | os.O_CREAT | os.O_DIRECT), mmap.mmap(-1, 4096)
    host_needs(file != "EINVAL", "O_DIRECT in the temporary folder")
    yield os.write(file, page), os.preadv(file, [page], 0)


@probe
def direct_io_alignment():
    result = attempt(lambda: os.write(os.open("file", os.O_RDWR | os.O_CREAT | os.O_DIRECT), b"abc"))
    host_needs(result == "EINVAL", "alignment rules for O_DIRECT in the temporary folder")
    yield result
