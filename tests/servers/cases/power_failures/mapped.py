"""Stores notes in a mapped file, which `mprotect` has made writable. It syncs them only with $SYNC."""
import ctypes
import http.server
import mmap
import os

SIZE = 4096
file = os.open("notes", os.O_RDWR | os.O_CREAT)
os.ftruncate(file, SIZE)
os.fsync(file)
libc = ctypes.CDLL(None)
libc.mmap.restype = ctypes.c_void_p
both = mmap.PROT_READ | mmap.PROT_WRITE
page = libc.mmap(None, SIZE, mmap.PROT_READ, mmap.MAP_SHARED, file, ctypes.c_long(0))
libc.mprotect(ctypes.c_void_p(page), SIZE, both)


class Notes(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        ctypes.memmove(page + len(ctypes.string_at(page)), self.path.encode(), len(self.path))
        if "SYNC" in os.environ:
            libc.msync(ctypes.c_void_p(page), SIZE, 4)  # MS_SYNC
        self.send_response(201)
        self.end_headers()

    def do_GET(self):
        found = self.path.encode() in ctypes.string_at(page)
        self.send_response(200 if found else 404)
        self.end_headers()
        self.wfile.write(self.path.encode() * found)


http.server.HTTPServer(("", 8080), Notes).serve_forever()
