#!/usr/bin/env python3
"""Hangs at its fourth invocation."""
import os
import time

os.mkdir(f"/tmp/{os.getpid()}")
if len(os.listdir("/tmp")) == 4:
    time.sleep(99)
