"""Random sequences of calls that never block.

A step is a list: an operation, the slot of the descriptor that it acts on, and arguments. Steps do not depend
on results, and a step on an empty slot does nothing, so every part of a sequence is a sequence."""
import fcntl
import os
import random
import select
import socket
import stat
import zlib

from network import NODELAY, Handle, event_names, far, near
from probe import AT_FDCWD, attempt, libc

LENGTH = 50
NAMES = ["a", "a", "b", "b", "c", "d", "d/a", "d/e", "e"]
WANTED = ["EPOLLIN", "EPOLLOUT", "EPOLLIN|EPOLLRDHUP", "EPOLLIN|EPOLLONESHOT"]
SIZES = [0, 1, 7, 512, 4096, 5000]


def flags(module, names):
    return sum(getattr(module, name) for name in names.split("|") if name)


def describe(step):
    return f"{step[0]}({', '.join(str(word) for word in step[1:] if word != '')})"


def socket_steps(rng):
    """Slots are named by kind (listener, stream or UDP), host (near or far) and number."""
    listeners, streams, datagrams, pending = [], [], [], []
    with_tcp, with_udp = rng.choice([(True, False), (True, False), (True, True), (False, True)])
    for host in "nf":
        if with_tcp:
            listeners.append(f"l{host}")
            yield ["listen", listeners[-1]]
        for number in range(2 * with_udp):
            datagrams.append(f"u{host}{number}")
            yield ["udp", datagrams[-1]]
    for number in range(LENGTH):
        if with_tcp and number < 45 and len(pending) < 8 and (not streams or rng.random() < 0.08):
            target = rng.choice(listeners * 4 + ["refusing"])
            streams.append(f"s{'f' if target == 'ln' else 'n'}{number}")
            pending += [target] * (target != "refusing")
            yield ["connect", streams[-1], target]
        elif pending and rng.random() < 0.5:
            streams.append(f"s{pending[0][1]}{number}")
            yield ["accept", pending.pop(0), streams[-1]]
        elif with_tcp and rng.random() < 0.03:
            yield [rng.choice(["events", "events", "close"]), rng.choice(listeners)]
        else:
            slot = rng.choice(streams[-4:] * 2 + datagrams or listeners)
            step = step_on_socket(rng, slot, datagrams) if slot[0] != "l" else ["events", slot]
            if step[0] in ("close", "reset") and slot in streams:
                streams.remove(slot)
            yield step
    for slot in streams + datagrams:
        yield from (["events", slot], ["recv", slot, 99, ""], ["error", slot])


def step_on_socket(rng, slot, datagrams):
    data = "".join(rng.choices("abcdefgh", k=rng.choice([0, 1, 1, 3, 9])))
    choices = [
        (6, ["send", slot, data]), (3, ["events", slot]), (1, ["error", slot]), (1, ["unread", slot]),
        (5, ["recv", slot, rng.choice([1, 4, 99]), rng.choice(["", "", "", "MSG_PEEK", "MSG_WAITALL"])]),
        (1, ["peer", slot]), (1, ["close", slot]), (2, ["epoll_wait", ""]),
        (2, ["watch", slot, rng.choice(WANTED)])]
    if slot[0] == "s":
        choices += [(2, ["shutdown", slot, rng.choice(["SHUT_WR", "SHUT_WR", "SHUT_RD", "SHUT_RDWR"])]),
                    (0.7, ["reset", slot])]
    else:
        target = rng.choice(datagrams + ["refusing"])
        choices += [(6, ["sendto", slot, data, target]), (1.5, ["associate", slot, target])]
    return rng.choices([step for _, step in choices], [weight for weight, _ in choices])[0]


class SocketCalls:
    """Every port that a step can reach stays reserved, so that no other program can take it."""

    CREATE = {"listen", "udp", "connect", "epoll_wait"}

    def __init__(self):
        self.slots, self.epoll, self.watched = {}, select.epoll(), {}
        self.addresses = {"refusing": far.refusing_udp_port()}
        self.refusing = far.bound().getsockname()

    def host(self, slot):
        return near if slot[1] == "n" else far

    def keep(self, slot, new):
        self.slots[slot] = new
        new.setblocking(False)

    def listen(self, slot):
        self.keep(slot, self.host(slot).listener(NODELAY, backlog=64))
        self.addresses[slot] = self.slots[slot].getsockname()

    def udp(self, slot):
        new = self.host(slot).udp()
        self.addresses[slot] = new.getsockname()
        self.keep(slot, new)

    def connect(self, slot, target):
        """A listener that has been closed stands for a port that refuses connections."""
        if target not in self.addresses:
            return "unused"
        self.keep(slot, self.host(slot).socket(NODELAY))
        address = self.addresses[target] if target in self.slots else self.refusing
        return self.slots[slot].connect(address)

    def accept(self, slot, new_slot):
        new = self.slots[slot].accept()
        if isinstance(new, Handle):
            self.keep(new_slot, new)
        return new

    def associate(self, slot, target):
        return target in self.addresses and self.slots[slot].connect(self.addresses[target])

    def send(self, slot, data):
        return self.slots[slot].send(data.encode())

    def sendto(self, slot, data, target):
        return target in self.addresses and self.slots[slot].sendto(data.encode(), self.addresses[target])

    def recv(self, slot, size, how):
        result = self.slots[slot].recvmsg(size, 0, flags(socket, how))
        if isinstance(result, str):
            return result
        sender = [name for name, address in self.addresses.items() if address == result[3] and name[0] == "u"]
        return (result[0], result[2], sender) if slot[0] == "u" else result[0]

    def events(self, slot):
        return self.slots[slot].events()

    def error(self, slot):
        return self.slots[slot].error()

    def unread(self, slot):
        return self.slots[slot].unread()

    def peer(self, slot):
        result = self.slots[slot].getpeername()
        return result if isinstance(result, str) else "connected"

    def shutdown(self, slot, how):
        return self.slots[slot].shutdown(flags(socket, how))

    def close(self, slot):
        self.slots.pop(slot).close()
        if slot[0] == "u":
            self.host(slot).refusing_udp_port(self.addresses[slot][1])

    def reset(self, slot):
        self.slots.pop(slot).reset()

    def watch(self, slot, wanted):
        """Edge-triggered events are left out, because delayed acknowledgements cause some of them."""
        if slot[1] == "n":
            descriptor = self.slots[slot].fileno()
            change = self.epoll.modify if self.watched.get(descriptor) == slot else self.epoll.register
            self.watched[descriptor] = slot
            change(descriptor, flags(select, wanted))

    def epoll_wait(self, _):
        return sorted((self.watched[file], event_names(mask)) for file, mask in self.epoll.poll(0))


def file_steps(rng):
    yield ["mkdir", "d"]
    for slot in range(3):
        yield ["open", slot, rng.choice(["a", "b", "d/a"]), "O_RDWR|O_CREAT"]
    for _ in range(LENGTH):
        slot, name, other = rng.randrange(3), rng.choice(NAMES), rng.choice(NAMES)
        size, offset = rng.choice(SIZES), rng.choice(SIZES)
        mode = "|".join([rng.choice(["O_RDWR"] * 4 + ["O_RDONLY", "O_WRONLY"])] + [
            flag for flag, chance in [("O_CREAT", .8), ("O_EXCL", .1), ("O_TRUNC", .2), ("O_APPEND", .2),
                                      ("O_DSYNC", .1), ("O_NOFOLLOW", .1)] if rng.random() < chance])
        choices = [
            (6, ["open", slot, name, mode]), (1, ["close", slot]), (1, ["dup", slot, rng.randrange(3)]),
            (4, ["write", slot, size, rng.randrange(1, 256)]), (3, ["read", slot, size]),
            (2, ["pwrite", slot, size, rng.randrange(1, 256), offset]), (2, ["pread", slot, size, offset]),
            (2, ["seek", slot, rng.choice([-7, 0, 3, 4096]), rng.randrange(3)]), (2, ["fstat", slot]),
            (2, ["ftruncate", slot, size]), (1, ["sync", slot, rng.choice(["fsync", "fdatasync"])]),
            (1, ["allocate", slot, offset, size]), (1, ["truncate", name, size]), (2, ["stat", name]),
            (1, ["flock", slot, rng.choice(["LOCK_SH", "LOCK_EX", "LOCK_UN"])]), (2, ["mkdir", name]),
            (3, ["rename", name, other, rng.choice([0, 0, 0, 1, 2])]), (1, ["link", name, other]),
            (1, ["symlink", name, rng.choice("abcde")]), (1, ["unlink", name]), (1, ["rmdir", name])]
        yield rng.choices([step for _, step in choices], [weight for weight, _ in choices])[0]
    yield ["tree", "."]


def summary(data):
    return len(data), zlib.crc32(data)


def attributes(status):
    """The size and the link count of a directory depend on the file system."""
    is_directory = stat.S_ISDIR(status.st_mode)
    return stat.filemode(status.st_mode), *(() if is_directory else (status.st_size, status.st_nlink))


class FileCalls:
    CREATE = {"open", "truncate", "stat", "mkdir", "rename", "link", "symlink", "unlink", "rmdir", "tree"}
    truncate, mkdir, unlink, rmdir = map(staticmethod, (os.truncate, os.mkdir, os.unlink, os.rmdir))

    def __init__(self):
        self.slots = {}

    def keep(self, slot, descriptor):
        if slot in self.slots:
            self.close(slot)
        self.slots[slot] = descriptor

    def open(self, slot, name, mode):
        descriptor = os.open(name, flags(os, mode), 0o666)
        if stat.S_ISDIR(os.fstat(descriptor).st_mode):  # Offsets in one depend on the file system.
            os.close(descriptor)
            return "directory"
        self.keep(slot, descriptor)

    def close(self, slot):
        os.close(self.slots.pop(slot))

    def dup(self, slot, new_slot):
        self.keep(new_slot, os.dup(self.slots[slot]))

    def write(self, slot, size, byte):
        return os.write(self.slots[slot], bytes([byte]) * size)

    def pwrite(self, slot, size, byte, offset):
        return os.pwrite(self.slots[slot], bytes([byte]) * size, offset)

    def read(self, slot, size):
        return summary(os.read(self.slots[slot], size))

    def pread(self, slot, size, offset):
        return summary(os.pread(self.slots[slot], size, offset))

    def seek(self, slot, offset, whence):
        return os.lseek(self.slots[slot], offset, whence)

    def fstat(self, slot):
        return attributes(os.fstat(self.slots[slot]))

    def ftruncate(self, slot, size):
        os.ftruncate(self.slots[slot], size)

    def sync(self, slot, call):
        getattr(os, call)(self.slots[slot])

    def allocate(self, slot, offset, size):
        os.posix_fallocate(self.slots[slot], offset, size)

    def flock(self, slot, how):
        fcntl.flock(self.slots[slot], flags(fcntl, how) | fcntl.LOCK_NB)

    def stat(self, name):
        return attributes(os.stat(name))

    def rename(self, old, new, how):
        return libc("renameat2", AT_FDCWD, old.encode(), AT_FDCWD, new.encode(), how)

    def link(self, old, new):
        return libc("link", old.encode(), new.encode())

    def symlink(self, name, target):
        os.symlink(target, name)

    def tree(self, path):
        if os.path.islink(path):
            return os.readlink(path)
        if os.path.isdir(path):
            return {name: self.tree(f"{path}/{name}") for name in sorted(os.listdir(path))}
        with open(path, "rb") as file:
            return summary(file.read())


def generate(kind, seed):
    return list((socket_steps if kind == "sockets" else file_steps)(random.Random(seed)))


def perform(name, steps):
    calls = SocketCalls() if name.startswith("sockets") else FileCalls()
    for operation, slot, *arguments in steps:
        if operation in calls.CREATE or slot in calls.slots:
            yield attempt(getattr(calls, operation), slot, *arguments)
        else:
            yield "unused"
