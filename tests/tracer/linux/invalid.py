"""System calls with bad pointers, bad descriptors and invalid arguments.

Each row of the table is a probe. It names a call and its x86-64 number, and then gives lists of arguments.
An argument is a number or a key of `VALUES`; missing ones are zero."""
import ctypes
import functools
import os
import re
import socket
import struct

from network import near, pair
from probe import AT_FDCWD, KEPT, PROBES, Probe, buffer, libc, longs

TABLE = """
read 0: closed,buf,1 file,bad,1 tcp,bad,1 udp,bad,1 pipe,bad,1 dir,buf,1 epoll,buf,8 random,bad,8 sink,buf,1
write 1: closed,buf,1 file,bad,1 tcp,bad,1 udp,bad,1 sink,bad,1 pipe,buf,1 dir,buf,1 epoll,buf,8
open 2: bad 0 missing name,65536 name,193 dot,1 long
close 3: closed -1
stat 4: bad,buf name,bad missing,buf
fstat 5: closed,buf file,bad tcp,bad
lstat 6: bad,buf name,0
poll 7: bad,1,0 bad,1,10 buf,-1,0
lseek 8: closed file,-1,0 file,0,99 pipe
mmap 9: 0,4096,1,1,closed 0,0,1,1,file 0,4096,3,1,file,1 0,4096,1,1,tcp,1 0,4096,1,0,file
mprotect 10: 1,4096,1 bad,4096,1
munmap 11: 1,4096
rt_sigaction 13: 9,buf,0,8 99,buf,0,8 10,bad,0,8 10,0,bad,8 10,buf,0,7
rt_sigprocmask 14: 99,buf,0,8 0,bad,0,8 0,buf,0,7
ioctl 16: closed,21531,buf tcp,21531,bad tcp,21537,bad tcp,21505,buf file,21505,buf listener,21531,buf
pread64 17: closed,buf,1 file,bad,1 file,buf,1,-1 pipe,buf,1
pwrite64 18: closed,buf,1 file,bad,1 file,buf,1,-1 tcp,buf,1
readv 19: file,bad,1 tcp,bad,1 tcp,badvec,1 tcp,vec,-1 tcp,vec,1025 udp,badvec,1 tcp,hugevec,1
writev 20: file,bad,1 file,badvec,1 file,vec,1025 tcp,bad,1 tcp,badvec,1 udp,vec,1025 sink,bad,1
access 21: bad name,99 missing
pipe 22: bad
select 23: -1,0,0,0,instant 1,bad,0,0,instant 0,0,0,0,bad 0,0,0,0,negative
msync 26: 1,4096,4 bad,4096,4 0,0,5 0,0,99
madvise 28: 1,4096,4 0,0,9999
dup 32: closed
dup2 33: closed,50 file,-1
nanosleep 35: 0 bad overflow negative
getitimer 36: 99,buf 0,bad
setitimer 38: 99,buf 0,bad 0,overflow 0,buf,bad
sendfile 40: closed,file,0,1 tcp,closed,0,1 tcp,file,bad,1 tcp,file,negative,1 tcp,sink,0,1
socket 41: 9999,1 2,99 2,1,17 2,2,6 2,4097 2,5 1,1,99 2,1,-1
connect 42: closed,addr,16 file,addr,16 fresh,bad,16 fresh,addr,3 fresh,addr,-1 fresh,addr,999 fresh,alien,16
    tcp,addr,16 listener,addr,16 udp,alien,16 udp,addr,3 unix,addr,16 unix,bad,16
accept 43: closed file fresh tcp udp listener,bad,size listener,buf,bad listener,buf,negative
sendto 44: closed,buf,1 file,buf,1 tcp,bad,1 udp,bad,1 udp,buf,1,0,bad,16 udp,buf,1,0,addr,3
    udp,buf,1,0,alien,16 udp,buf,1,1 udp,buf,1,0,portless,16
recvfrom 45: closed,buf,1 file,buf,1 tcp,bad,1 udp,bad,1 udp,buf,1,0,bad,size udp,buf,1,0,buf,bad
    udp,buf,1,0,buf,negative tcp,buf,1,8256 udp,buf,1,8256
sendmsg 46: closed,buf file,buf tcp,bad udp,bad tcp,badmsg udp,badmsg udp,longmsg unix,bad
recvmsg 47: closed,buf file,buf tcp,bad udp,bad tcp,badmsg udp,badmsg udp,longmsg
shutdown 48: closed file tcp,3 tcp,-1
bind 49: closed,portless,16 file,portless,16 fresh,bad,16 fresh,portless,3 fresh,alien,16 fresh,portless,999
    tcp,portless,16 unix,portless,16 unix,bad,16
listen 50: closed file tcp udp unix listener,-1
getsockname 51: closed,buf,size file,buf,size tcp,bad,size tcp,buf,bad tcp,buf,negative unix,buf,bad
getpeername 52: closed,buf,size file,buf,size fresh,buf,size tcp,bad,size tcp,buf,bad
socketpair 53: 2,1,0,buf 1,99,0,buf 1,1,0,bad
setsockopt 54: closed,1,2,buf,4 file,1,2,buf,4 tcp,1,2,bad,4 tcp,1,2,buf,-1 tcp,6,1,bad,4 unix,1,20,bad,16
getsockopt 55: closed,1,2,buf,size file,1,2,buf,size tcp,1,2,bad,size tcp,1,2,buf,bad tcp,1,2,buf,negative
clone 56: 65536 2048
execve 59: bad missing name dot
wait4 61: -1 -1,0,1 -1,0,16
kill 62: self,99 self,-1 nobody,0
uname 63: 0 bad
fcntl 72: closed,1 file,9999 file,6,bad file,7,bad file,0,-1 tcp,9999
flock 73: closed,2 file,0
fsync 74: closed -1 tcp epoll
fdatasync 75: closed pipe
truncate 76: bad name,-1 dot missing
ftruncate 77: closed file,-1 dir pipe
getcwd 79: bad,4096 buf,1
chdir 80: bad name missing
fchdir 81: closed file
rename 82: bad,name name,bad missing,name dot,missing
mkdir 83: bad name long
rmdir 84: bad name dot missing
link 86: bad,missing name,bad name,name
unlink 87: bad dot missing
symlink 88: bad,missing name,bad name,name
readlink 89: bad,buf,9 name,buf,9 exe,bad,9 exe,buf,0
chmod 90: bad missing
fchmod 91: closed
chown 92: bad,-1,-1 missing,-1,-1
gettimeofday 96: bad 0
getrlimit 97: 99,buf 7,bad
getrusage 98: 99,buf 0,bad
sysinfo 99: bad
times 100: bad
setpgid 109: 0,-1 nobody
getgroups 115: -1,buf
getresuid 118: bad,bad,bad
getpgid 121: nobody
getsid 124: nobody
rt_sigpending 127: bad,8
rt_sigtimedwait 128: bad,0,instant,8 buf,0,bad,8 buf,0,overflow,8 buf,0,instant,7
rt_sigsuspend 130: bad,8 buf,7
statfs 137: bad,buf name,bad missing,buf
fstatfs 138: closed,buf file,bad
setrlimit 160: 99,buf 7,bad 7,inverted
getxattr 191: bad,name name,bad missing,name
time 201: bad
futex 202: bad,0 1,0 buf,99 buf,0,0,bad buf,0,0,overflow buf,9,0,0,0,0 buf,10,1,0,0,0 buf,128,1
sched_setaffinity 203: 0,8,bad 0,8,buf nobody,8,buf
sched_getaffinity 204: 0,1024,bad 0,1,buf nobody,1024,buf
epoll_create 213: 0
getdents64 217: closed,buf,999 file,buf,999 dir,bad,999 dir,buf,1
fadvise64 221: closed file,0,0,99 pipe
timer_create 222: 99,0,buf 1,bad,buf 1,0,bad
timer_settime 223: 99,0,buf
timer_gettime 224: 99,buf
timer_delete 226: 99
clock_gettime 228: 99,buf 0,bad 1,0 2,bad
clock_getres 229: 99,buf 0,bad 0,0
clock_nanosleep 230: 99,0,instant 1,0,bad 1,0,overflow 0,1,negative 3,0,instant
epoll_wait 232: closed,buf,1 file,buf,1 epoll,buf,0 epoll,buf,-1 epoll,bad,1
epoll_ctl 233: closed,1,tcp,buf epoll,1,closed,buf tcp,1,udp,buf epoll,99,tcp,buf epoll,1,tcp,bad
tgkill 234: 0,0 self,nobody self,self,99
utimes 235: bad name,bad name,overflow missing
waitid 247: 99,0,buf,4 0,0,buf,0 0,0,buf,4
openat 257: closed,name file,name cwd,bad
mkdirat 258: closed,missing file,missing
newfstatat 262: closed,name,buf cwd,name,buf,1 cwd,name,bad cwd,empty,buf
unlinkat 263: closed,name cwd,name,1 cwd,name,512
linkat 265: cwd,name,cwd,missing,1 cwd,name,closed,missing
pselect6 270: -1,0,0,0,instant 0,0,0,0,overflow 0,0,0,0,instant,bad
ppoll 271: bad,1,instant 0,0,bad 0,0,overflow 0,0,instant,bad,8 0,0,instant,buf,7
splice 275: closed,0,sink,0,1 file,0,file,0,1 pipe,buf,file,0,1
sync_file_range 277: closed file,-1 file,0,0,99 pipe
utimensat 280: cwd,bad cwd,name,bad cwd,name,overflow cwd,name,0,1 closed cwd,missing
epoll_pwait 281: epoll,buf,1,0,bad,8 epoll,buf,1,0,buf,7
timerfd_create 283: 99 1,1 2
fallocate 285: closed,0,0,1 file,0,0,0 file,0,-1,1 file,2,0,1 file,4096,0,1 sink,0,0,1 dir,0,0,1
timerfd_settime 286: closed,0,buf file,0,buf timer,0,bad timer,0,overflow timer,99,buf timer,0,buf,bad
timerfd_gettime 287: closed,buf file,buf timer,bad
accept4 288: listener,0,0,1
signalfd4 289: -1,buf,7 -1,buf,8,1 file,buf,8
eventfd2 290: 0,2
epoll_create1 291: 1
dup3 292: 1,1 file,50,1 closed,50
pipe2 293: buf,1 bad
recvmmsg 299: closed,buf,1 udp,bad,1 udp,buf,1,0,overflow udp,buf,0
prlimit64 302: 0,99,0,buf 0,7,bad 0,7,0,bad nobody,7,0,buf
syncfs 306: closed
sendmmsg 307: closed,buf,1 udp,bad,1 udp,buf,0
getcpu 309: bad
renameat2 316: cwd,name,cwd,missing,3 cwd,name,cwd,missing,99 closed,name,cwd,missing
getrandom 318: 0,8 bad,8 buf,8,99 buf,8,6 0,0
memfd_create 319: bad name,9999
copy_file_range 326: closed,0,file,0,1 file,0,file,0,1,1 file,bad,file,0,1 dir,0,file,0,1
pwritev2 328: file,vec,1,0,0,1073741824 file,vec,1,-2
statx 332: cwd,bad,0,0,buf cwd,name,0,0,bad cwd,name,1,0,buf closed,name,0,0,buf
close_range 436: 9,8 8,9,99
"""
UNMAPPED = 4096


def pointer(memory):
    KEPT.append(memory)
    return ctypes.addressof(memory)


def file():
    descriptor = os.open("name", os.O_RDWR | os.O_CREAT, 0o644)
    os.pwrite(descriptor, b"contents", 0)
    return descriptor


def readable_tcp():
    client, server = pair()
    server.send(b"abc")
    return client


def readable_udp():
    end = near.udp()
    end.connect(end.getsockname())
    end.send(b"abc")
    return end


def ready_listener():
    listener = near.listener()
    near.connection(listener.getsockname())
    return listener


def readable_pipe():
    reader, writer = os.pipe()
    os.write(writer, b"abc")
    return reader


def ready_epoll():
    epoll = libc("epoll_create1", 0)
    libc("epoll_ctl", epoll, 1, readable_udp(), struct.pack("=IQ", 1, 0))
    return epoll


def address(family, port):
    return struct.pack("<H", family) + struct.pack(">H4B8x", port, 127, 0, 0, 1)


VALUES = dict(
    # Descriptors. `sink` is the writing end of a pipe, and `fresh` and `unix` are unbound stream sockets.
    closed=lambda: 999, cwd=lambda: AT_FDCWD, file=file,
    dir=lambda: os.open(".", os.O_RDONLY), tcp=readable_tcp,
    udp=readable_udp, listener=ready_listener, fresh=near.socket,
    unix=lambda: near.socket(family=socket.AF_UNIX),
    pipe=readable_pipe, sink=lambda: os.pipe()[1], epoll=ready_epoll,
    timer=lambda: libc("timerfd_create", 1, 0),
    random=lambda: os.open("/dev/urandom", os.O_RDONLY),
    # Paths.
    name=lambda: file() and b"name", missing=lambda: b"missing", dot=lambda: b".", empty=lambda: b"",
    long=lambda: b"x/" * 2100, exe=lambda: b"/proc/self/exe",
    # Processes. No id can be as large as `nobody`.
    self=os.getpid, nobody=lambda: 1 << 30,
    # Memory.
    bad=lambda: UNMAPPED, buf=lambda: buffer(4096), size=lambda: longs(128), instant=lambda: longs(0, 0),
    overflow=lambda: longs(0, 2 * 10**9, 0, 2 * 10**9),
    negative=lambda: longs(-1, 0), inverted=lambda: longs(9, 8),
    vec=lambda: longs(*[pointer(buffer()), 1] * 1025), badvec=lambda: longs(UNMAPPED, 1),
    hugevec=lambda: longs(pointer(buffer()), -1),
    badmsg=lambda: longs(0, 0, pointer(longs(UNMAPPED, 1)), 1, 0, 0, 0),
    longmsg=lambda: longs(0, 0, pointer(VALUES["vec"]()), 1025, 0, 0, 0),
    # Socket addresses.
    addr=lambda: address(socket.AF_INET, near.listener().getsockname()[1]),
    portless=lambda: address(socket.AF_INET, 0), alien=lambda: address(99, 0))


def calls(number, cases):
    for case in cases:
        arguments = [VALUES[word]() if word in VALUES else int(word) for word in case.split(",")]
        yield case, libc("syscall", number, *arguments, *[0] * (6 - len(arguments)))


for name, number, cases in re.findall(r"(\w+) (\d+):(.*(?:\n .*)*)", TABLE):
    PROBES[f"invalid.{name}"] = Probe(functools.partial(calls, int(number), cases.split()))
