"""Changes files at random. After a restart it repeats the changes on a model only, and prints whether
the folder is as written, or wrong."""
import ctypes
import mmap
import os
import random

REAL = not os.path.exists("seed")
PAGE = 4096
KEEP_SIZE, PUNCH_HOLE, ZERO_RANGE, EXCHANGE, AT_FDCWD = 1, 2, 16, 2, -100
libc = ctypes.CDLL(None)


def zeroed(data, start, end):
    return data[:start] + bytes(len(data[start:end])) + data[end:]


class File:
    data = b""

    def write(self, at, data):
        old = self.data.ljust(at, b"\0")
        self.data = old[:at] + data + old[at + len(data):]

    def resize(self, size):
        self.data = self.data[:size].ljust(size, b"\0")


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


def name_nodes(entries):
    """Gives each (folder, name) of `entries` a node, or None."""
    for (folder, name), node in entries.items():
        folder.entries[name] = node
        if node is None:
            del folder.entries[name]


def change(path, file):
    kind = draw.choice("pwrite write append writev truncate truncate empty allocate punch zero map msync "
                       "fsync fdatasync dsync".split())
    at, data = draw.randrange(20_000), draw.randbytes(draw.randrange(1, 6_000))
    end = at + len(data)
    if kind in ("punch", "zero"):
        file.data = zeroed(file.data, at, end)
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
        REAL and memory.flush(first, 1)
    elif kind == "dsync":
        REAL and os.write(fd, data)
    elif kind in ("fsync", "fdatasync"):
        REAL and getattr(os, kind)(fd)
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
        name_nodes({entry: None, other: node})
        REAL and os.rename(path, other_path)
    elif what < 0.16 and can_move and other_node and other_node not in above:
        name_nodes({entry: other_node, other: node})
        REAL and libc.renameat2(AT_FDCWD, path.encode(), AT_FDCWD, other_path.encode(), EXCHANGE)
    elif what < 0.22 and node and is_removable(node):
        name_nodes({entry: None})
        REAL and (os.rmdir if isinstance(node, Folder) else os.unlink)(path)
    elif what < 0.3 and isinstance(node, File) and not other_node:
        name_nodes({other: node})
        REAL and os.link(path, other_path)
    elif what < 0.33:
        REAL and os.fsync(os.open(os.path.dirname(path), os.O_RDONLY))
    elif what < 0.45 and not node:
        node = draw.choice([Folder, Folder, Link])()
        name_nodes({entry: node})
        REAL and (os.mkdir(path) if isinstance(node, Folder) else os.symlink(node.target, path))
    elif not node or isinstance(node, File):
        if not node:
            name_nodes({entry: (node := File())})
        change(path, node)


def content(path):
    if os.path.islink(path):
        return os.readlink(path)
    return set(os.listdir(path)) - {"seed"} if os.path.isdir(path) else open(path, "rb").read()


def is_at(path, node):
    if isinstance(node, File):
        return content(path) == node.data
    if isinstance(node, Link):
        return content(path) == node.target
    return content(path) == set(node.entries) and all(
        is_at(f"{path}/{name}", child) for name, child in node.entries.items())


if REAL:
    with open("seed", "w") as seed:
        seed.write(str(random.getrandbits(32)))
    os.sync()
draw = random.Random(open("seed").read())
root = Folder()
for _ in range(draw.randrange(50, 200)):
    step()
print("done" if REAL else "as written" if is_at("/data", root) else "wrong")
