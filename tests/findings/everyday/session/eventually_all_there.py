#!/usr/bin/env python3
import os
import time

from web import call

os.chdir(os.environ["SHARED"])
cookie = open("cookie").read().strip() + "\r\n"
while (answer := call("api", "GET", "/cart", headers=cookie))[0] != 200:
    time.sleep(1)
if lost := set(open("added", "a+").seek(0) or open("added").read().split()) - set(answer[1].split()):
    raise SystemExit(f"lost {lost}")
