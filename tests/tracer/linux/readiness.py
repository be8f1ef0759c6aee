"""select, poll and epoll, on sockets and on other descriptors."""
import os
import select
import socket
import struct
from select import EPOLLET, EPOLLIN, EPOLLONESHOT, EPOLLOUT, EPOLLRDHUP

from network import event_names, events, far, near, pair, udp_pair
from probe import KEPT, MOMENT, attempt, buffer, in_child, in_thread, lasts, libc, longs, network_probe, probe
from probe import soon, timespec, until, variants
from tcp import STATES, stalled


def watching(file, wanted):
    epoll = select.epoll()
    epoll.register(file, wanted)
    return epoll


def ready(epoll, timeout=0):
    return [event_names(mask) for _, mask in epoll.poll(timeout)]


def selected(*files, timeout=0):
    return [[files.index(file) for file in found] for found in select.select(files, files, files, timeout)]


def source(kind):
    """Returns something readable, and functions that add and remove one byte."""
    if kind == "pipe":
        reader, writer = os.pipe()
        return reader, lambda: os.write(writer, b"x"), lambda: os.read(reader, 1)
    reader, writer = {"tcp": pair, "udp": udp_pair, "unix": socket.socketpair}[kind]()
    KEPT.extend([reader, writer])
    return reader.fileno(), lambda: writer.send(b"x"), lambda: reader.recv(1)


def on_each_source(function):
    variants(network_probe, tcp="tcp", udp="udp")(function)
    variants(probe, unix="unix", pipe="pipe")(function)


@variants(network_probe, **STATES)
def select_and_epoll_when(prepare):
    end = prepare()
    yield selected(end), events(end, 0), ready(watching(end, EPOLLIN | EPOLLOUT | EPOLLRDHUP))
    edge = watching(end, EPOLLIN | EPOLLET)
    yield ready(edge), ready(watching(end, 0))


@on_each_source
def level_triggered(kind):
    file, add, remove = source(kind)
    epoll = watching(file, EPOLLIN)
    yield from (ready(epoll), add(), ready(epoll), ready(epoll), remove(), ready(epoll))


@on_each_source
def edge_triggered(kind):
    file, add, remove = source(kind)
    epoll = watching(file, EPOLLIN | EPOLLET)
    yield from (add(), ready(epoll), ready(epoll), epoll.modify(file, EPOLLIN | EPOLLET), ready(epoll))
    if kind != "pipe":  # Kernels disagree about a write to a pipe that is not empty.
        yield from (add(), ready(epoll), remove(), ready(epoll))
    yield from (remove(), add(), remove(), ready(epoll), add(), ready(epoll))


@on_each_source
def one_shot(kind):
    file, add, _ = source(kind)
    epoll = watching(file, EPOLLIN | EPOLLONESHOT)
    yield from (add(), ready(epoll), add(), ready(epoll), attempt(epoll.register, file, EPOLLIN))
    yield from (epoll.modify(file, EPOLLIN | EPOLLONESHOT), ready(epoll), ready(epoll))


@on_each_source
def nested(kind):
    file, add, remove = source(kind)
    inner = watching(file, EPOLLIN)
    outer = watching(inner, EPOLLIN)
    yield ready(outer), events(inner)
    adding = soon(add)
    yield ready(outer, 10), events(inner), selected(outer), ready(inner), adding.join()
    yield remove(), ready(outer), attempt(inner.register, outer, EPOLLIN)


@on_each_source
def waits_end_when_data_arrives(kind):
    file, add, remove = source(kind)
    epoll, idle = watching(file, EPOLLIN), os.pipe()[0]
    for wait in (lambda: ready(epoll, -1), lambda: events(file, select.POLLIN, None),
                 lambda: select.select([idle, file], [], [])[0] == [file]):
        adding = soon(add)
        yield wait(), adding.join(), remove()


@on_each_source
def waits_time_out(kind):
    file, _, _ = source(kind)
    yield lasts(MOMENT, ready, watching(file, EPOLLIN), MOMENT)
    yield lasts(MOMENT, events, file, select.POLLIN, 20)
    left, bits = longs(0, 20_000), longs(1 << file, *[0] * 15)
    yield libc("select", file + 1, bits, 0, 0, left), list(left), bits[0]


@on_each_source
def registration_follows_the_open_file(kind):
    file, add, _ = source(kind)
    copy = os.dup(file)
    epoll = watching(file, EPOLLIN)
    epoll.register(copy, EPOLLIN)
    yield add(), ready(epoll), os.close(copy), ready(epoll), attempt(epoll.unregister, copy)
    yield epoll.unregister(file), ready(epoll), os.close(file), ready(epoll)


@on_each_source
def registration_wakes_a_waiter(kind):
    file, add, _ = source(kind)
    epoll = select.epoll()
    add()
    soon(epoll.register, file, EPOLLIN)
    yield ready(epoll, 10)


@on_each_source
def epoll_is_shared_with_a_child(kind):
    file, add, _ = source(kind)
    epoll = select.epoll()
    os.waitpid(in_child(lambda: epoll.register(file, EPOLLIN | EPOLLET)), 0)
    add()
    yield os.waitpid(in_child(lambda: os._exit(len(ready(epoll)))), 0)[1] >> 8, ready(epoll)


@network_probe
def edges_of_writability():
    client, server = pair()
    epoll = watching(client, EPOLLOUT | EPOLLET)
    yield from (ready(epoll), client.send(b"x"), ready(epoll), server.send(b"x"), ready(epoll))
    client, server, sent = stalled()
    epoll = watching(client, EPOLLOUT | EPOLLET)
    yield ready(epoll), len(server.recv(sent, socket.MSG_WAITALL)) == sent, ready(epoll, 10)


@network_probe
def edges_of_a_connection():
    listener, client = far.listener(), near.socket()
    epoll = watching(client, EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET)
    client.setblocking(False)
    yield ready(epoll), client.connect(listener.getsockname()), ready(epoll), ready(epoll)
    server = listener.accept()
    yield server.send(b"x"), ready(epoll), server.shutdown(socket.SHUT_WR), ready(epoll), ready(epoll)
    yield server.reset(), ready(epoll), ready(epoll)


@network_probe
def edges_of_a_listener():
    listener = near.listener()
    epoll = watching(listener, EPOLLIN | EPOLLET)
    for _ in range(2):
        yield far.connection(listener.getsockname()), ready(epoll), ready(epoll)
    yield listener.accept(), ready(epoll)


@probe
def ready_descriptors_take_turns():
    epoll, sources = select.epoll(), [source(kind) for kind in ("tcp", "pipe", "udp", "unix")]
    for file, add, _ in sources:
        add()
        epoll.register(file, EPOLLIN)
    yield len({epoll.poll(0, 1)[0][0] for _ in sources}), len(epoll.poll(0, 3)), len(epoll.poll(0))


@probe
def one_edge_wakes_one_thread():
    file, add, _ = source("tcp")
    epoll, woken = watching(file, EPOLLIN | EPOLLET), []
    for _ in range(3):
        in_thread(lambda: woken.append(ready(epoll, 20)))
    yield soon(add).join(), until(lambda: woken), events(file, 0, 20), woken


@probe
def user_data_is_kept():
    epoll, found, (client, _) = select.epoll(), buffer(12), pair()
    yield libc("epoll_ctl", epoll, 1, client, struct.pack("=IQ", EPOLLOUT, 0xfedcba9876543210))
    yield libc("epoll_pwait", epoll, found, 1, 0, 0), found.raw


@probe
def control_errors():
    epoll, end, file = select.epoll(), near.udp(), os.open("file", os.O_CREAT)
    yield attempt(epoll.modify, end, EPOLLIN), attempt(epoll.unregister, end), attempt(epoll.register, file)
    yield attempt(epoll.register, epoll), attempt(epoll.register, end, select.EPOLLEXCLUSIVE | EPOLLONESHOT)
    yield epoll.register(end, EPOLLIN | select.EPOLLEXCLUSIVE), attempt(epoll.modify, end, EPOLLIN)


@probe
def a_reused_number_is_not_registered():
    old = near.udp()
    epoll, number = watching(old, EPOLLOUT), old.fileno()
    os.dup2(near.udp().fileno(), number)
    yield ready(epoll), attempt(epoll.modify, number, EPOLLOUT)
    yield epoll.register(number, EPOLLOUT), ready(epoll)


@probe
def poll_of_mixed_descriptors():
    client, file = pair()[0].fileno(), os.open("file", os.O_CREAT)
    entries = [(-1, 1), (client, 4), (client, 1), (999, 1), (file, 5), (client, 0x100 | 0x40)]
    array = buffer(b"".join(struct.pack("ihh", *entry, 0x7f) for entry in entries))
    yield libc("poll", array, len(entries), -1), [row[2] for row in struct.iter_unpack("ihh", array.raw[:-1])]
    yield selected(file, client), lasts(MOMENT, libc, "ppoll", 0, 0, longs(*timespec(MOMENT)), 0)


@probe
def select_with_a_closed_descriptor():
    closed, end = os.dup(1), near.udp()
    os.close(closed)
    yield attempt(select.select, [closed], [end], [], 0)


@probe
def ends_of_a_pipe():
    reader, writer = os.pipe()
    yield events(reader), events(writer), os.write(writer, b"x"), os.close(writer), events(reader)
    reader, writer = os.pipe()
    soon(os.close, reader)
    yield events(writer, 0, 10_000), events(writer)


@probe
def event_counter():
    counter = libc("eventfd", 0, 0)
    epoll = watching(counter, EPOLLIN | EPOLLET)
    for _ in range(2):
        soon(os.write, counter, struct.pack("Q", 2))
        yield ready(epoll, 10), ready(epoll)
    yield os.read(counter, 8), events(counter)
    soon(os.write, counter, struct.pack("Q", 1))
    yield os.read(counter, 8)
