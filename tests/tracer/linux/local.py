"""AF_UNIX sockets, pipes, locks, child processes and limits."""
import ctypes
import fcntl
import mmap
import os
import resource
import socket
import stat
import struct
import threading
import time
from socket import AF_UNIX, MSG_DONTWAIT, SOCK_DGRAM, SOCK_SEQPACKET, SOCK_STREAM, SOL_SOCKET

from network import Socket, events, near
from probe import (LIBC, MOMENT, attempt, buffer, in_child, in_thread, lasts, libc, probe, soon, timeval,
                   variants)

KINDS = dict(stream=SOCK_STREAM, datagram=SOCK_DGRAM, packet=SOCK_SEQPACKET)
PATTERN = bytes(range(251)) * 1600
SYS_FUTEX, F_SETPIPE_SZ = 202, 1031


def unix(kind=SOCK_STREAM):
    return near.socket(kind=kind, family=AF_UNIX)


def names(kind):
    """Returns two addresses that no other process of the host uses."""
    prefix = {"relative": "", "absolute": os.getcwd() + "/", "abstract": f"\0{os.getcwd()}/"}[kind]
    return [(prefix + name).encode() if kind == "abstract" else prefix + name for name in "ab"]


@variants(probe, relative="relative", absolute="absolute", abstract="abstract")
def unix_names(kind):
    (first, second), listener, client = names(kind), unix(), unix()
    yield client.connect(first), listener.bind(first), unix().bind(first), client.connect(first)
    yield listener.listen(4), client.bind(second), client.connect(first), unix(SOCK_DGRAM).connect(first)
    server = listener.accept()
    yield listener.getsockname() == client.getpeername() == server.getsockname() == first
    yield server.getpeername() == second, unix().connect(first), listener.accepted_address()
    yield listener.close(), unix().connect(first), server.close(), unix().bind(first)


@variants(probe, relative="relative", absolute="absolute", abstract="abstract")
def unix_datagram_names(kind):
    (first, second), receiver, sender = names(kind), unix(SOCK_DGRAM), unix(SOCK_DGRAM)
    yield receiver.bind(first), sender.sendto(b"anonymous", first), receiver.recvfrom(99)
    yield sender.bind(second), sender.sendmsg([b"x"], [], 0, first), receiver.recvmsg(9)[3] == second
    yield sender.connect(first), receiver.close(), sender.send(b"x"), sender.send(b"x")


@probe
def unix_socket_file():
    listener = unix()
    yield listener.bind("name"), listener.listen(1)
    yield stat.filemode(os.stat("name").st_mode), attempt(open, "name")
    yield os.rename("name", "new"), unix().connect("new"), unix().connect("name"), unix().bind("no/name")


@probe
def unix_automatic_name():
    end = unix(SOCK_DGRAM)
    yield end.getsockname(), end.bind(""), len(end.getsockname()), end.getsockname()[0]


@probe
def unix_full_backlog():
    listener, clients = unix(), [unix() for _ in range(3)]
    yield listener.bind("name"), listener.listen(1)
    yield [client.setblocking(False) or client.connect("name") for client in clients]
    listener.soon("accept")
    yield unix().connect("name")


@variants(probe, **KINDS)
def socket_pair(kind):
    first, second = (Socket(fileno=end.detach()) for end in socket.socketpair(AF_UNIX, kind))
    yield attempt(first.take), second.send(b"abc"), second.send(b"d"), first.recv(2), first.recv(9)
    first.setsockopt(SOL_SOCKET, socket.SO_RCVTIMEO, timeval(MOMENT))
    yield lasts(MOMENT, attempt, first.recv, 1), first.send(b"unread"), second.close(), events(first)
    yield attempt(first.take), attempt(first.take), attempt(first.send, b"x")


@variants(probe, **KINDS)
def socket_pair_back_pressure(kind):
    first, second = socket.socketpair(AF_UNIX, kind)
    count = 0
    while attempt(first.send, bytes(1000), MSG_DONTWAIT) == 1000:
        count += 1
    first.setsockopt(SOL_SOCKET, socket.SO_SNDTIMEO, timeval(MOMENT))
    yield events(first), lasts(MOMENT, attempt, first.send, bytes(1000))
    first.setsockopt(SOL_SOCKET, socket.SO_SNDTIMEO, timeval(0))
    soon(lambda: [second.recv(1000) for _ in range(count)])
    yield first.send(b"x")


@probe
def unix_credentials():
    first, second = socket.socketpair()
    own = struct.pack("iii", os.getpid(), os.getuid(), os.getgid())
    yield first.getsockopt(SOL_SOCKET, socket.SO_PEERCRED, 12) == own
    first.setsockopt(SOL_SOCKET, socket.SO_PASSCRED, 1)
    yield second.send(b"x"), first.recvmsg(1, 99)[1] == [(SOL_SOCKET, socket.SCM_CREDENTIALS, own)]


@probe
def passed_files_share_their_offset():
    (first, second), file = socket.socketpair(), os.open("file", os.O_RDWR | os.O_CREAT)
    socket.send_fds(first, [b"x"], [file, near.udp().fileno()])
    passed = socket.recv_fds(second, 1, 2)[1]
    yield os.write(passed[0], b"abc"), os.lseek(file, 0, os.SEEK_CUR)
    yield socket.socket(fileno=passed[1]).type.name


@probe
def a_socket_is_not_a_file():
    for end in near.socket().fileno(), near.udp().fileno():
        yield stat.filemode(os.fstat(end).st_mode), attempt(os.lseek, end, 0, 0), attempt(os.pread, end, 1, 0)
        yield attempt(os.fsync, end), attempt(os.ftruncate, end, 0), os.readlink(f"/proc/self/fd/{end}")[:8]
        yield fcntl.fcntl(end, fcntl.F_GETFL), os.set_blocking(os.dup(end), False), os.get_blocking(end)


@probe
def descriptors_get_the_lowest_free_number():
    first = os.dup(1)
    yield [file - first for file in (near.socket().fileno(), libc("epoll_create1", 0), *os.pipe(),
                                     libc("timerfd_create", 1, 0), os.open("/dev/urandom", os.O_RDONLY))]


@probe
def large_write_to_a_pipe():
    reader, writer = os.pipe()
    in_thread(lambda: (os.writev(writer, [PATTERN[:9], PATTERN[9:]]), os.close(writer)))
    yield open(reader, "rb").read() == PATTERN


@probe
def full_and_closed_pipes():
    reader, writer = os.pipe2(os.O_NONBLOCK)
    yield attempt(os.read, reader, 1), fcntl.fcntl(writer, F_SETPIPE_SZ, 8192), os.write(writer, PATTERN)
    yield attempt(os.write, writer, b"x"), os.close(reader), attempt(os.write, writer, b"x")


@probe
def named_pipe():
    os.mkfifo("fifo")
    yield attempt(os.open, "fifo", os.O_WRONLY | os.O_NONBLOCK)
    both = os.open("fifo", os.O_RDWR)
    soon(os.write, both, b"x")
    yield os.read(both, 1)


@probe
def output_of_a_child():
    reader, writer = os.pipe()
    child = os.posix_spawnp("head", ["head", "-c", "200000", "/dev/zero"], os.environ,
                            file_actions=[(os.POSIX_SPAWN_DUP2, writer, 1)])
    os.close(writer)
    yield len(open(reader, "rb").read()), os.waitpid(child, 0)[1]


@probe
def flock_waits():
    first, second = open("lock", "w"), open("lock", "w")
    fcntl.flock(first, fcntl.LOCK_EX)
    yield attempt(fcntl.flock, second, fcntl.LOCK_SH | fcntl.LOCK_NB)
    soon(first.close)
    yield fcntl.flock(second, fcntl.LOCK_EX)


@probe
def record_lock_waits():
    file, (reader, writer) = open("lock", "w"), os.pipe()
    fcntl.lockf(file, fcntl.LOCK_EX, 10)

    def contend():
        os.write(writer, fcntl.fcntl(file, fcntl.F_GETLK, struct.pack("hhqqi4x", fcntl.F_WRLCK, 0, 0, 0, 0)))
        fcntl.lockf(file, fcntl.LOCK_EX)

    child = in_child(contend)
    *lock, holder = struct.unpack("hhqqi4x", os.read(reader, 99))
    time.sleep(MOMENT)
    yield lock, holder == os.getpid(), os.waitpid(child, os.WNOHANG), file.close(), os.waitpid(child, 0)[1]


@probe
def futex_between_processes():
    word = ctypes.c_int.from_buffer(mmap.mmap(-1, 4096))
    address = ctypes.byref(word)
    yield libc("syscall", SYS_FUTEX, address, 0, 1, 0), libc("syscall", SYS_FUTEX, address, 1, 1)
    child = in_child(lambda: os._exit(libc("syscall", SYS_FUTEX, address, 0, 0, 0) != 0))
    while libc("syscall", SYS_FUTEX, address, 1, 1) == 0:
        time.sleep(0.002)
    yield os.waitpid(child, 0)[1]


@probe
def process_ids_agree():
    reader, writer = os.pipe()
    child = in_child(lambda: os.write(writer, b"%d %d %d" % (os.getpid(), os.getppid(), os.getpgrp())))
    yield list(map(int, os.read(reader, 99).split())) == [child, os.getpid(), os.getpgrp()]
    seen = os.waitid(os.P_PID, child, os.WEXITED | os.WNOWAIT)
    yield seen.si_pid == child, seen.si_uid == os.getuid()
    yield seen.si_code, os.wait() == (child, 0), attempt(os.wait)


@probe
def system_v_memory():
    LIBC.shmat.restype = ctypes.c_long
    segment = libc("shmget", 0, 4096, 0o1600)
    number = ctypes.c_int.from_address(libc("shmat", segment, 0, 0))
    libc("shmctl", segment, 0, 0)
    os.waitpid(in_child(lambda: setattr(number, "value", 7)), 0)
    yield number.value


@probe
def raising_a_hard_limit():
    resource.setrlimit(resource.RLIMIT_NOFILE, (32, 64))
    yield libc("setrlimit", 7, struct.pack("ll", 32, 65))


@probe
def limit_on_descriptors():
    resource.setrlimit(resource.RLIMIT_NOFILE, (32, 64))
    yield resource.getrlimit(resource.RLIMIT_NOFILE)
    yield os.waitpid(in_child(lambda: os._exit(resource.getrlimit(resource.RLIMIT_NOFILE)[0])), 0)[1] >> 8
    listener = near.listener()
    near.connection(listener.getsockname())
    yield max(iter(lambda: attempt(os.dup, 1), "EMFILE")), libc("socket", 2, 1, 0), libc("epoll_create1", 0)
    yield libc("accept", listener, 0, 0), libc("pipe", buffer())
    yield libc("timerfd_create", 1, 0), libc("dup2", 1, 32)
    yield os.close(31), libc("accept", listener, 0, 0)


@probe
def limit_on_file_size():
    file = os.open("file", os.O_WRONLY | os.O_CREAT)
    resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100))
    yield os.write(file, bytes(150)), attempt(os.write, file, b"x"), attempt(os.ftruncate, file, 101)


@probe
def system_files():
    for path in "sys/kernel/random/boot_id", "sys/kernel/random/uuid":
        yield [len(part) for part in open("/proc/" + path).read().strip().split("-")]
    for path in "sys/net/core/somaxconn", "sys/vm/overcommit_memory", "sys/fs/file-max", "uptime", "loadavg":
        yield float(open("/proc/" + path).read().split()[0]) >= 0
    yield open("/proc/meminfo").read().split()[0]


def open_socket_pair():
    return [end.detach() for end in socket.socketpair()]


@variants(probe, pipe=os.pipe, socket=open_socket_pair)
def close_during_a_read(open_ends):
    """The call continues with its file, although the number now refers to another one."""
    (reader, writer), (other_reader, other_writer), got = open_ends(), open_ends(), []
    os.write(other_writer, b"other")
    thread = threading.Thread(target=lambda: got.append(os.read(reader, 9)))
    thread.start()
    time.sleep(10 * MOMENT)
    os.dup2(other_reader, reader)
    os.write(writer, b"own")
    thread.join()
    yield got


@probe
def robust_mutex_of_a_killed_process():
    memory, attributes = mmap.mmap(-1, 4096), buffer()
    mutex, (locked, tell) = (ctypes.c_char * 64).from_buffer(memory), os.pipe()
    LIBC.pthread_mutexattr_setpshared(attributes, 1)
    LIBC.pthread_mutexattr_setrobust(attributes, 1)
    LIBC.pthread_mutex_init(mutex, attributes)
    child = in_child(lambda: (LIBC.pthread_mutex_lock(mutex), os.write(tell, b"x"), time.sleep(100)))
    os.read(locked, 1)
    soon(os.kill, child, 9)
    yield LIBC.pthread_mutex_lock(mutex)


@probe
def record_locks_in_a_cycle():
    """One of the two processes gets EDEADLK, and the other one then gets its lock."""
    file, (locked, tell) = os.open("locks", os.O_RDWR | os.O_CREAT), os.pipe()

    def lock(byte):
        return attempt(fcntl.lockf, file, fcntl.LOCK_EX, 1, byte) == "EDEADLOCK"

    lock(0)
    child = in_child(lambda: (lock(1), os.write(tell, b"x"), os._exit(lock(0))))
    os.read(locked, 1)
    is_refused = lock(1)
    os.close(file)
    yield is_refused + (os.waitpid(child, 0)[1] >> 8)
