"""Changes files at random. After a restart it repeats the changes on a model only, and prints whether
the folder is as synced (perhaps with later names), as written, torn (something in between) or wrong.

The test lets every fifth sync fail. The argument "strict" stands for MachineOptions::strict_names."""
import ctypes
import functools
import mmap
import os
import random
import sys

REAL = not os.path.exists("seed")
STRICT = "strict" in sys.argv
SECTOR, PAGE, END = 512, 4096, 1 << 20
KEEP_SIZE, PUNCH_HOLE, ZERO_RANGE, EXCHANGE, AT_FDCWD = 1, 2, 16, 2, -100
libc = ctypes.CDLL(None)


def pages(start, end):
    return set(range(start // PAGE, (end + PAGE - 1) // PAGE))


def zeroed(data, start, end):
    return data[:start] + bytes(len(data[start:end])) + data[end:]


class File:
    """Keeps every version, and for the size and for each page the index of the durable one."""

    def __init__(self):
        self.versions, self.cuts, self.resized_from = [b""], {}, {}
        self.durable_size, self.durable, self.dirty = 0, {}, set()
        self.positions = [0]  # The length of the journal at each version.

    @property
    def data(self):
        return self.versions[-1]

    def add(self, data, cut=None):
        if cut:
            journal.append(None)
            self.cuts[len(self.versions)] = cut
            self.dirty |= {page for page in pages(*cut) if any(self.data[page * PAGE:][:PAGE])}
        if cut or len(data) > len(self.data):
            self.resized_from[len(self.versions)] = cut[0] if cut else len(self.data)
        self.versions.append(data)
        self.positions.append(len(journal))

    def write(self, at, data):
        old = self.data.ljust(at, b"\0")
        self.add(old[:at] + data + old[at + len(data):])
        self.dirty |= pages(at, at + len(data))

    def resize(self, size):
        self.add(self.data[:size].ljust(size, b"\0"), (size, END) if size < len(self.data) else None)

    def sync(self, start, end, succeeds):
        covered = pages(start, end)
        if succeeds:
            self.durable.update({page: len(self.versions) - 1 for page in self.dirty & covered})
            needed = [i for i, at in self.resized_from.items() if at // PAGE <= max(covered)]
            self.durable_size = max([self.durable_size] + needed)
        self.dirty -= covered

    def sector_may_be(self, found, at, resizes, torn):
        """The truncations and holes up to the version `resizes` have happened, and no others."""
        cuts = {i: cut for i, cut in self.cuts.items() if cut[0] < at + SECTOR and at < cut[1]}
        first = self.durable.get(at // PAGE, 0)
        end = min([i for i in cuts if i > resizes] + [len(self.versions)])
        for version in range(first, end if torn and at // PAGE in self.dirty else first + 1):
            data = self.versions[version][at:at + len(found)].ljust(len(found), b"\0")
            for i, (start, stop) in cuts.items():
                if version < i <= resizes:
                    data = zeroed(data, max(start - at, 0), stop - at)
            if data == found:
                return True
        return False

    @functools.cache
    def may_have(self, found, resizes, torn):
        return len(found) == len(self.versions[resizes]) and all(
            self.sector_may_be(found[at:at + SECTOR], at, resizes, torn)
            for at in range(0, len(found), SECTOR))

    def may_be(self, found, prefix, torn):
        """The first `prefix` entries of the journal have survived."""
        reached = [i for i, position in enumerate(self.positions) if position <= prefix]
        first = max([self.durable_size] + [i for i in reached if i in self.cuts])
        last = max(first, reached[-1]) if torn else first
        return any(self.may_have(found, resizes, torn) for resizes in range(first, last + 1))


class Folder:
    def __init__(self):
        self.entries = {}


class Link:
    target = "/data/nowhere"


def walk(folder, path="/data", above=()):
    """Yields each folder with its path and the folders down to it."""
    yield folder, path, above + (folder,)
    for name, node in sorted(folder.entries.items()):
        if isinstance(node, Folder):
            yield from walk(node, f"{path}/{name}", above + (folder,))


class Naming:
    """Gives each (folder, name) of `entries` a node, or None."""

    def __init__(self, entries, creates=False):
        self.entries, self.creates, self.durable = entries, creates, False
        self.named = set(entries.values()) - {None}
        folders = {folder for folder, _ in entries}
        replaced = {folder.entries.get(name) for folder, name in entries} - self.named
        above = {one for folder, _, line in walk(root) if folder in folders for one in line}
        self.needs = [other for other in namings if other.entries.keys() & entries.keys()
                      or other.named & (self.named | replaced | above)
                      or any(folder in replaced for folder, _ in other.entries)]
        for (folder, name), node in entries.items():
            folder.entries[name] = node
            if node is None:
                del folder.entries[name]
        namings.append(self)
        journal.append(self)

    def persist(self):
        if not self.durable:
            self.durable = True
            for other in self.needs if STRICT else namings[:namings.index(self)]:
                other.persist()


def sync(node, call, start=0, end=END, data_only=False):
    global syncs, committed
    syncs += 1
    succeeds = syncs % 5 != 0
    if REAL:
        try:
            call()
        except OSError:
            assert not succeeds
    if isinstance(node, File):
        node.sync(start, end, succeeds)
    if succeeds:
        committed = len(journal)
        for naming in namings:
            is_own = node in naming.named and not STRICT and (naming.creates or not data_only)
            if is_own or any(folder is node for folder, _ in naming.entries):
                naming.persist()


def change(path, file):
    kind = draw.choice("pwrite write append writev truncate truncate empty allocate punch zero map msync "
                       "fsync fdatasync dsync".split())
    at, data = draw.randrange(20_000), draw.randbytes(draw.randrange(1, 6_000))
    end = at + len(data)
    if kind in ("punch", "zero"):
        file.add(zeroed(file.data, at, end), (at, end))
    if kind in ("map", "msync", "allocate", "zero"):
        file.resize(max(len(file.data), end))
    if kind in ("truncate", "empty"):
        file.resize(at if kind == "truncate" else 0)
    elif kind in ("pwrite", "write", "append", "writev", "map", "msync", "dsync"):
        file.write(len(file.data) if kind == "append" else at, data)
    if REAL:
        flags = {"append": os.O_APPEND, "empty": os.O_TRUNC, "dsync": os.O_DSYNC}.get(kind, 0)
        fd = os.open(path, os.O_RDWR | os.O_CREAT | flags)
        os.lseek(fd, at, os.SEEK_SET)
        if kind in ("map", "msync", "allocate", "punch", "zero"):
            mode = {"punch": PUNCH_HOLE | KEEP_SIZE, "zero": ZERO_RANGE}.get(kind, 0)
            assert libc.fallocate(fd, mode, ctypes.c_long(at), ctypes.c_long(len(data))) == 0
        if kind in ("map", "msync"):
            memory = mmap.mmap(fd, 0)
            memory[at:end] = data
        elif kind in ("write", "append"):
            os.write(fd, data)
        elif kind == "pwrite":
            os.pwrite(fd, data, at)
        elif kind == "writev":
            os.writev(fd, [data[:7], data[7:]])
        elif kind == "truncate":
            os.ftruncate(fd, at)
    if kind == "msync":
        first = draw.randrange(end) // PAGE * PAGE
        sync(file, lambda: memory.flush(first, 1), first, first + 1, data_only=True)
    elif kind == "dsync":
        sync(file, lambda: os.write(fd, data), at, end, data_only=True)
    elif kind in ("fsync", "fdatasync"):
        sync(file, lambda: getattr(os, kind)(fd), data_only=kind == "fdatasync")
    REAL and os.close(fd)


def pick():
    """Returns an entry, its path, its node, and the folders above it."""
    folder, path, above = draw.choice(list(walk(root)))
    name = draw.choice("abc")
    return (folder, name), f"{path}/{name}", folder.entries.get(name), above


def is_removable(node):
    return not isinstance(node, Folder) or not node.entries


def step():
    (entry, path, node, above), (other, other_path, other_node, other_above) = pick(), pick()
    what = draw.random()
    can_move = node and node is not other_node and node not in other_above
    is_alike = not other_node or isinstance(node, Folder) == isinstance(other_node, Folder)
    if what < 0.12 and can_move and is_alike and is_removable(other_node):
        Naming({entry: None, other: node})
        REAL and os.rename(path, other_path)
    elif what < 0.16 and can_move and other_node and other_node not in above:
        Naming({entry: other_node, other: node})
        REAL and libc.renameat2(AT_FDCWD, path.encode(), AT_FDCWD, other_path.encode(), EXCHANGE)
    elif what < 0.22 and node and is_removable(node):
        Naming({entry: None})
        REAL and (os.rmdir if isinstance(node, Folder) else os.unlink)(path)
    elif what < 0.3 and isinstance(node, File) and not other_node:
        Naming({other: node})
        REAL and os.link(path, other_path)
    elif what < 0.33:
        sync(entry[0], lambda: os.fsync(os.open(os.path.dirname(path), os.O_RDONLY)))
    elif what < 0.45 and not node:
        node = draw.choice([Folder, Folder, Link])()
        Naming({entry: node}, creates=True)
        REAL and (os.mkdir(path) if isinstance(node, Folder) else os.symlink(node.target, path))
    elif not node or isinstance(node, File):
        if not node:
            Naming({entry: (node := File())}, creates=True)
        change(path, node)


@functools.cache
def content(path):
    if os.path.islink(path):
        return os.readlink(path)
    return set(os.listdir(path)) - {"seed"} if os.path.isdir(path) else open(path, "rb").read()


def matches(prefix, is_possible):
    """Whether the disk has the durable names and those of the journal's first `prefix` entries."""
    entries = {}
    for i, naming in enumerate(journal):
        if naming and (naming.durable or i < prefix):
            entries.update(naming.entries)

    def is_at(path, node):
        if isinstance(node, File):
            return isinstance(content(path), bytes) and is_possible(node, content(path))
        if isinstance(node, Link):
            return content(path) == node.target
        own = {name: child for (folder, name), child in entries.items() if folder is node and child}
        return content(path) == set(own) and all(is_at(f"{path}/{name}", own[name]) for name in own)

    return is_at("/data", root)


def verdict():
    for prefix in range(committed + 1):
        if matches(prefix, lambda file, data: file.may_be(data, prefix, False)):
            return "as synced" if prefix == 0 else "as synced, with later names"
    if matches(len(journal), lambda file, data: file.data == data):
        return "as written"
    for prefix in range(len(journal) + 1):
        if matches(prefix, lambda file, data: file.may_be(data, prefix, True)):
            return "torn"
    return "wrong"


if REAL:
    with open("seed", "w") as seed:
        seed.write(str(random.getrandbits(32)))
    os.sync()
draw = random.Random(open("seed").read())
root, namings, syncs, committed = Folder(), [], 1, 0
journal = []  # The namings, and None for each truncation or hole, in their order.
for _ in range(draw.randrange(50, 200)):
    step()
print("done" if REAL else verdict())
