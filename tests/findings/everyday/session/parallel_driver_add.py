#!/usr/bin/env python3
import os

from web import call

os.chdir(os.environ["SHARED"])
cookie = open("cookie").read().strip() + "\r\n"
for _ in range(10):
    item = os.urandom(4).hex()
    if call("api", "POST", "/cart/" + item, headers=cookie)[0] == 200:
        print(item, file=open("added", "a"))
