"""Changes two modes through descriptors. The lchmod of glibc opens one with O_PATH."""
import ctypes
import os

os.fchmod(os.open("/app/b", os.O_RDONLY), 0o700)
ctypes.CDLL(None).lchmod(b"/app/c", 0o711)
