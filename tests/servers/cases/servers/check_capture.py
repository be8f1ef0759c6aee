"""Checks a packet capture of the store. It reassembles each TCP stream as Wireshark does."""
import re
import sys

TCP, UDP, SYN = 6, 17, 2


def number_at(data, offset, size):
    return int.from_bytes(data[offset:offset + size], "big")


def packets_of(capture):
    assert number_at(capture.read(24), 0, 4) == 0xa1b23c4d
    while header := capture.read(16):
        assert number_at(header, 0, 4) <= 6, "the time in seconds is after the end of the run"
        packet = capture.read(number_at(header, 8, 4))
        assert number_at(packet, 2, 2) == len(packet)
        yield packet


first_numbers, streams = {}, {}
heartbeats = retransmissions = 0
for packet in packets_of(sys.stdin.buffer):
    heartbeats += packet[9] == UDP and packet[28:] == b"alive"
    if packet[9] != TCP:
        continue
    ends, sequence_number = packet[12:24], number_at(packet, 24, 4)  # The ends are the addresses and ports.
    if packet[33] & SYN:
        first_numbers[ends] = sequence_number + 1
    if data := packet[20 + packet[32] // 16 * 4:]:
        stream = streams.setdefault(ends, bytearray())
        offset = (sequence_number - first_numbers[ends]) % 2**32
        if offset == len(stream):
            stream += data
        else:
            retransmissions += 1
        assert stream[offset:offset + len(data)] == data

assert heartbeats > 10
assert retransmissions > 0
for ends, stream in streams.items():
    if number_at(ends, 10, 2) == 7000:
        assert re.fullmatch(rb"((read|write|cas)( [0-9]+| None)+\n)*", stream), stream
