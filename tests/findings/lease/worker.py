"""Issues invoice numbers under a lock that expires, which only FENCE=1 checks again."""
import os
import socket
import time

IF_OURS = "if redis.call('get','lock')==ARGV[1] then redis.call(%s) end"


def redis(*words):
    with socket.create_connection(("store", 6379), timeout=2) as s:
        s.sendall((" ".join(f'"{w}"' for w in words) + "\r\n").encode())
        reply = s.makefile(newline="").readline()
    if reply[:1] == "-" or not reply.endswith("\r\n"):
        raise OSError(reply)
    return reply[1:-2]


while True:
    me = os.urandom(8).hex()
    try:
        if redis("SET", "lock", me, "NX", "EX", os.environ["LEASE"]) == "OK":
            number = redis("LLEN", "invoices")
            time.sleep(0.4)
            if os.environ["FENCE"] == "1":
                redis("EVAL", IF_OURS % "'rpush','invoices',ARGV[2]", 0, me, number)
            else:
                redis("RPUSH", "invoices", number)
            print("issued", number)
            redis("EVAL", IF_OURS % "'del','lock'", 0, me)
    except OSError as error:
        print(error)
    time.sleep(0.2)
