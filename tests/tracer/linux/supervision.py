"""What supervisors and file watchers rely on: orphans, zombies, limits, links and notifications."""
import mmap
import os
import resource
import select
import signal
import struct
import subprocess
import tempfile
import time

from probe import MOMENT, attempt, buffer, in_child, in_thread, libc, probe, until, variants

PR_SET_PDEATHSIG, PR_SET_CHILD_SUBREAPER = 1, 36
IN_DELETE_SELF = 0x400
TICK = 0.025  # File times come from a coarse clock.


def events_of(instance):
    data = os.read(instance, 4096) if select.select([instance], [], [], 10 * MOMENT)[0] else b""
    return [(watch, hex(mask)) for watch, mask, _, _ in struct.iter_unpack("iIII", data)]


def replace(name):
    open("other", "w").close()
    os.rename("other", name)


@variants(probe, unlink=(os.mknod, os.unlink), replace=(os.mknod, replace), rmdir=(os.mkdir, os.rmdir))
def inotify_reports_removal(functions):
    create, remove = functions
    create("file")
    instance = libc("inotify_init1", 0)
    libc("inotify_add_watch", instance, b"file", IN_DELETE_SELF)
    remove("file")
    yield events_of(instance)


@probe
def inotify_waits_for_the_last_name():
    with open("file", "w") as file:
        file.write("x")
    os.link("file", "second")
    instance = libc("inotify_init1", 0)
    libc("inotify_add_watch", instance, b"file", IN_DELETE_SELF)
    os.unlink("file")
    yield events_of(instance)
    with open("second"):
        os.unlink("second")
        yield events_of(instance)
    yield events_of(instance)


@variants(probe, killed=signal.SIGKILL, terminated=signal.SIGTERM)
def parent_death_signal(number):
    libc("prctl", PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    reader, writer = os.pipe()

    def worker():
        libc("prctl", PR_SET_PDEATHSIG, int(number), 0, 0, 0)
        os.write(writer, b"x")
        signal.pause()

    yield os.waitpid(in_child(lambda: (in_child(worker), os.read(reader, 1))), 0)[1]
    yield os.wait()[1]


@probe
def parent_death_signal_follows_the_thread():
    reader, writer = os.pipe()

    def worker():
        libc("prctl", PR_SET_PDEATHSIG, int(signal.SIGKILL), 0, 0, 0)
        os.write(writer, b"x")
        signal.pause()

    in_thread(lambda: (in_child(worker), os.read(reader, 1))).join()
    yield os.wait()[1]


@probe
def subreaper_adopts_orphans():
    libc("prctl", PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    own = os.getpid()

    def grandchild():
        os._exit(3 if until(lambda: os.getppid() == own) else 4)

    os.waitpid(in_child(lambda: in_child(grandchild)), 0)
    yield os.waitstatus_to_exitcode(os.wait()[1])


@probe
def zombie_keeps_its_group():
    child = subprocess.Popen(["true"], start_new_session=True)
    os.waitid(os.P_PID, child.pid, os.WEXITED | os.WNOWAIT)
    yield os.getpgid(child.pid) == child.pid, os.getsid(child.pid) == child.pid


def store(file):
    mapping = mmap.mmap(file, 4096)
    mapping[0] = 1
    mapping.flush()


@variants(probe, write_in_tmp=("/tmp", lambda file: os.write(file, b"x")),
          truncate_in_tmp=("/tmp", lambda file: os.ftruncate(file, 1)), store=(".", store))
def modification_time_after(case):
    folder, change = case
    with tempfile.TemporaryFile(dir=folder) as file:
        file.truncate(4096)
        before = os.stat(file.fileno()).st_mtime_ns
        time.sleep(TICK)
        change(file.fileno())
        yield os.stat(file.fileno()).st_mtime_ns > before


@probe
def links_to_the_host():
    target = os.path.relpath("/usr/bin/env")
    os.symlink(target, "env")
    os.symlink("/usr", "usr")
    yield os.path.exists("env"), os.readlink("env") == target, os.lstat("env").st_size == len(target)
    yield os.path.samefile("usr/bin/env", "/usr/bin/env"), os.path.samefile("usr/bin", "usr/lib")


@probe
def seekdir_returns_to_an_entry():
    for number in range(300):
        os.mknod(f"file{number}")
    folder, entries = os.open(".", os.O_RDONLY), buffer(48)

    def next_entry():
        libc("getdents64", folder, entries, 48)
        return struct.unpack_from("q", entries, 8)[0], entries.raw[19:].split(b"\0")[0]

    seen = [next_entry() for _ in range(200)]
    os.lseek(folder, seen[100][0], os.SEEK_SET)
    yield len({name for _, name in seen}), next_entry() == seen[101]


@probe
def nested_edge_comes_once():
    inner, outer, (source, sink) = select.epoll(), select.epoll(), os.pipe()
    inner.register(source, select.EPOLLIN)
    outer.register(inner, select.EPOLLIN | select.EPOLLET)
    for _ in range(2):
        os.write(sink, b"x")
        yield [len(outer.poll(0)) for _ in range(3)]


@probe
def address_space_limit():
    resource.setrlimit(resource.RLIMIT_AS, (1 << 28, 1 << 28))
    yield attempt(lambda: len(mmap.mmap(-1, 1 << 30))), attempt(lambda: len(mmap.mmap(-1, 1 << 20)))
    yield subprocess.call(["true"])
