"""Changes files at random. After a restart it repeats the changes on a model only, and prints whether
the folder is as synced, as written, torn (something in between) or wrong."""
import mmap
import os
import random

REAL = not os.path.exists("seed")
SECTOR = 512


class File:
    def __init__(self):
        self.versions = [b""]  # From the durable contents to the latest ones.

    def write(self, at, data):
        old = self.versions[-1].ljust(at, b"\0")
        self.versions.append(old[:at] + data + old[at + len(data):])

    def resize(self, size):
        self.versions.append(self.versions[-1][:size].ljust(size, b"\0"))

    def may_tear_to(self, found):
        padded = [version[:len(found)].ljust(len(found), b"\0") for version in self.versions]
        return len(found) in map(len, self.versions) and all(
            any(version[at:at + SECTOR] == found[at:at + SECTOR] for version in padded)
            for at in range(0, len(found), SECTOR))


def change(path, file):
    """Returns whether the change ends with a sync."""
    kind = draw.choice("pwrite write append writev truncate empty allocate map sync dsync".split())
    at, data = draw.randrange(20_000), draw.randbytes(draw.randrange(1, 6_000))
    if kind in ("map", "allocate"):
        file.resize(max(len(file.versions[-1]), at + len(data)))
    if kind in ("truncate", "empty"):
        file.resize(at if kind == "truncate" else 0)
    elif kind not in ("sync", "allocate"):
        file.write(len(file.versions[-1]) if kind == "append" else at, data)
    if REAL:
        flags = {"append": os.O_APPEND, "empty": os.O_TRUNC, "dsync": os.O_DSYNC}.get(kind, 0)
        fd = os.open(path, os.O_RDWR | os.O_CREAT | flags)
        os.lseek(fd, at, os.SEEK_SET)
        if kind in ("map", "allocate"):
            os.posix_fallocate(fd, at, len(data))
        if kind == "map":
            with mmap.mmap(fd, 0) as memory:
                memory[at:at + len(data)] = data
        elif kind in ("write", "append", "dsync"):
            os.write(fd, data)
        elif kind == "pwrite":
            os.pwrite(fd, data, at)
        elif kind == "writev":
            os.writev(fd, [data[:7], data[7:]])
        elif kind == "truncate":
            os.ftruncate(fd, at)
        elif kind == "sync":
            os.fsync(fd)
        os.close(fd)
    return kind in ("sync", "dsync")


def step(names):
    """Changes `names`, which maps each to a File, a link's target, or None for a directory."""
    path, other, extra, what = draw.choice("abcdef"), draw.choice("ghab"), draw.choice("xyz"), draw.random()
    if what < 0.1 and path in names and names[path] is not names.get(other):
        names[other] = names.pop(path)
        REAL and os.rename(path, "/data/" + other)
    elif what < 0.15 and path in names:
        del names[path]
        REAL and os.unlink(path)
    elif what < 0.2 and path in names and other not in names:
        names[other] = names[path]
        REAL and os.link(path, other)
    elif what < 0.3 and extra in names:
        remove = os.rmdir if names.pop(extra) is None else os.unlink
        REAL and remove(extra)
    elif what < 0.3:
        names[extra] = draw.choice([None, "/data/" + path])
        REAL and (os.symlink(names[extra], extra) if names[extra] else os.mkdir(extra))
    elif change(path, file := names.setdefault(path, File())):
        del file.versions[:-1]
        return True
    return False


def content(name):
    if os.path.islink(name):
        return os.readlink(name)
    return None if os.path.isdir(name) else open(name, "rb").read()


def matches(names, is_possible):
    return names.keys() == found.keys() and all(
        isinstance(found[name], bytes) and is_possible(entry, found[name]) if isinstance(entry, File)
        else entry == found[name] for name, entry in names.items())


if REAL:
    with open("seed", "w") as seed:
        seed.write(str(random.getrandbits(32)))
    os.sync()
draw = random.Random(open("seed").read())
folders = [{}]  # From the durable names to the latest ones.
for _ in range(draw.randrange(50, 200)):
    folders.append(dict(folders[-1]))
    if step(folders[-1]):
        del folders[:-1]
if not REAL:
    found = {name: content(name) for name in os.listdir() if name != "seed"}
    print("as synced" if matches(folders[0], lambda file, data: file.versions[0] == data)
          else "as written" if matches(folders[-1], lambda file, data: file.versions[-1] == data)
          else "torn" if any(matches(names, File.may_tear_to) for names in folders)
          else "wrong")
