"""The probes of proc_test.cpp. Each function prints what it finds in a node's /proc."""
import ctypes
import errno
import mmap
import os
import resource
import socket
import sys
import threading
import time


def read(path, **options):
    with open(os.open(path, os.O_RDONLY, **options), errors="replace") as file:
        return file.read().strip()


def write(path, text):
    with open(path, "w") as file:
        file.write(text)


def error_of(function, *arguments):
    try:
        function(*arguments)
    except OSError as error:
        return errno.errorcode[error.errno]
    return "succeeded"


def stat_of(process):
    """Returns the fields at the indices of proc(5)."""
    return [""] + read(f"/proc/{process}/stat").split()


def start(*command):
    return os.fork() or os.execvp(command[0], command)


def listen(address, family=socket.AF_INET):
    listener = socket.socket(family)
    listener.bind(address)
    listener.listen()
    return listener


def processes():
    time.sleep(1)
    start("sleep", "9")
    time.sleep(1)
    child = os.fork() or os._exit(0)
    stat_of(child)
    time.sleep(1)
    for name in filter(str.isdigit, os.listdir("/proc")):
        fields = stat_of(name)
        print(name, fields[2].strip("()"), fields[3], fields[4], int(fields[22]) // 100)
    os.waitpid(child, 0)
    print("after wait:", os.path.exists(f"/proc/{child}"))
    child = os.fork() or os._exit(0 * start("sleep", "9"))
    os.waitpid(child, 0)
    print("orphan's parent:", stat_of(child + 1)[4])


def zombie():
    time.sleep(5)
    child = start("sleep", "2")
    for delay in 1, 2:
        time.sleep(delay)
        print(stat_of(child)[3], int(stat_of(child)[22]) // 100)
    print("cmdline", repr(read(f"/proc/{child}/cmdline")), "fd", os.listdir(f"/proc/{child}/fd"))


def threads():
    links = []
    thread = threading.Thread(target=lambda: (links.append(os.readlink("/proc/thread-self")), time.sleep(2)))
    thread.start()
    time.sleep(1)
    print(os.listdir("/proc/self/task"), os.stat("/proc/self/task").st_nlink)
    print(links[0])
    ctypes.CDLL(None).pthread_setname_np(ctypes.c_ulong(thread.ident), b"worker")
    print(read(f"/proc/self/task/{thread.native_id}/comm"))
    name = str(thread.native_id)
    print(f"listed {name in os.listdir('/proc')}, found {os.path.exists('/proc/' + name)}")


def relative():
    write("f", "text")
    data = os.open("/data", os.O_RDONLY)
    top = os.open("/proc", os.O_RDONLY)
    own = os.open("self", os.O_RDONLY, dir_fd=top)
    print(read("stat", dir_fd=own).split()[0])
    os.fchdir(own)
    print(os.getcwd())
    print(read("../meminfo") == read("/proc/./meminfo"))
    os.chdir("/dev/fd")
    print(os.getcwd())
    print(read("../../../etc/hostname"))
    print(read(f"{data}/f"))
    print(read("/proc/self/root/data/f"))
    os.chdir("/data")
    print(read("/proc/self/cwd/f"))
    print(read("../proc/sys/kernel/ostype"))
    print(*(error_of(os.stat, path) for path in ("/proc/2", "/proc/05000000", "/proc/uptime/x")))


def execute():
    code = "import ctypes as c; f = c.CDLL(None).getauxval; f.restype = c.c_char_p; print(f(31).decode())"
    os.execv("/proc/self/exe", [sys.executable, "-c", code])  # 31 is AT_EXECFN.


def spawn():
    command = ["sed", "-n", "/SigIgn/p", "/proc/self/status"]
    os.waitpid(start(*command), 0)
    os.waitpid(os.posix_spawnp("sed", command, os.environ), 0)


def descriptors():
    named, gone = os.open("f", os.O_CREAT | os.O_RDWR), os.open("gone", os.O_CREAT | os.O_RDWR)
    os.write(named, b"abc")
    os.unlink("gone")
    for number in named, gone, os.pipe()[0], socket.socket().detach(), os.open("/proc/uptime", os.O_RDONLY):
        read("/proc/uptime")
        path = f"/proc/self/fd/{number}"
        info = dict(line.split(":\t") for line in read(f"/proc/self/fdinfo/{number}").split("\n"))
        inode = os.fstat(number).st_ino
        agrees = inode == os.stat(path).st_ino == int(info["ino"])
        print(os.readlink(path).replace(f":[{inode}]", ""), agrees, info["pos"])
    print(os.readlink("/proc/self/fd/2"))


def clock():
    for delay in 0, 42:
        time.sleep(delay)
        rows = {line.split()[0]: line.split()[1:] for line in read("/proc/stat").split("\n")}
        print(read("/proc/uptime").split(".")[0], rows["btime"][0], int(rows["cpu"][3]) // 100 * 100)
    resource.setrlimit(resource.RLIMIT_NOFILE, (100, 200))
    print(*(line.split()[3:5] for line in read("/proc/self/limits").split("\n") if "open files" in line))
    print(read("/proc/sys/kernel/osrelease") == os.uname().release,
          int(read("/proc/sys/kernel/pid_max")) > os.getpid(),
          int(read("/proc/meminfo").split()[1]) == os.sysconf("SC_PHYS_PAGES") * 4)


def reread():
    file = os.open("/proc/uptime", os.O_RDONLY)
    first = os.read(file, 2)
    time.sleep(7)
    other = read("/proc/uptime")[:4]
    first += os.read(file, 2)
    time.sleep(2)
    os.lseek(file, 0, os.SEEK_SET)
    print(first.decode(), other, os.read(file, 4).decode())


def sockets():
    listener = listen(("127.0.1.1", 4444))
    client, udp = socket.socket(), socket.socket(type=socket.SOCK_DGRAM)
    client.bind(("127.0.1.1", 5555))
    client.connect(("127.0.1.1", 4444))
    client.send(b"hello")
    udp.bind(("0.0.0.0", 53))
    others = listen(("::1", 80), socket.AF_INET6), listen("/run/s", socket.AF_UNIX)
    own = {str(os.fstat(end.fileno()).st_ino): "own" for end in (listener, client, udp, *others)}
    time.sleep(1)

    def rows(table):
        return [line.split() for line in read(f"/proc/net/{table}").split("\n")[1:]]

    for table in "tcp", "tcp6", "udp":
        for row in rows(table):
            print(table, *row[1:5], own.get(row[9], row[9]))
    for row in rows("unix"):
        print("unix", *row[3:6], own.get(row[6]), *row[7:])
    client.close()
    with listener.accept()[0] as accepted:
        accepted.recv(5)
    time.sleep(1)
    print("after close:", [row[3] for row in rows("tcp")])


def changes():
    setting = "/proc/sys/net/core/somaxconn"
    print(error_of(write, setting, "1"), error_of(os.truncate, setting, 0), error_of(os.unlink, setting),
          error_of(write, "/proc/new", ""), error_of(os.mkdir, "/proc/new"),
          error_of(write, "/sys/kernel/mm/transparent_hugepage/enabled", "never"),
          os.access(setting, os.W_OK))
    print(read(setting))
    write("/proc/self/oom_score_adj", "500")
    print(read(f"/proc/{os.getpid()}/oom_score_adj"))
    print(read("/proc/sys/kernel/random/uuid") != read("/proc/sys/kernel/random/uuid"))


def show(path):
    status = os.lstat(path)
    print(path, tuple(status), status.st_mtime_ns)
    if os.path.islink(path):
        print(error_of(os.readlink, path) == "succeeded" and (os.readlink(path), tuple(os.stat(path))[:2]))
    elif os.path.isdir(path):
        for name in os.listdir(path):
            if os.path.lexists(f"{path}/{name}"):
                show(f"{path}/{name}")
    else:
        print(read(path).encode("ascii", "backslashreplace").decode().replace("\0", " "))


def dump():
    write("f", "mapped")
    files = os.open("f", os.O_RDWR), os.open("/data", os.O_TMPFILE | os.O_RDWR)
    kept = (mmap.mmap(files[0], 0), mmap.mmap(-1, 4096), listen(("127.0.1.1", 80)), socket.socketpair(),
            listen("\0abstract", socket.AF_UNIX), os.pipe())
    start("sleep", "9")
    os.fork() or os._exit(3)
    threading.Thread(target=time.sleep, args=(2, ), daemon=True).start()
    time.sleep(1)
    for path in "/proc", "/sys", "/etc/machine-id":
        show(path)
    print(kept and "end")


def ss():
    with listen(("127.0.1.1", 4444)):
        os.waitpid(start("ss", "-tanpH"), 0)


def psutil():
    import psutil
    time.sleep(1)
    child = psutil.Process(start("sleep", "9"))
    with listen(("127.0.1.1", 4444)):
        time.sleep(1)
        print([process.as_dict()["pid"] for process in psutil.process_iter()])
        print(child.cmdline(), child.status(), child.username(), child.cwd(), int(child.create_time()))
        print([(end.laddr.port, end.status, end.pid) for end in psutil.net_connections()])
    print(psutil.cpu_count(), psutil.virtual_memory().total, [d.mountpoint for d in psutil.disk_partitions()])
    psutil.swap_memory(), psutil.disk_io_counters(), psutil.net_io_counters(), psutil.cpu_stats()
    child.kill()
    time.sleep(1)
    print(child.is_running() and child.status())


ctypes.CDLL(None).prctl(15, b"probe")  # PR_SET_NAME
globals()[sys.argv[1]]()
