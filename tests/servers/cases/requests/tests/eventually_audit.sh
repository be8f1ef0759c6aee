#!/bin/sh
exec python3 -SB /project/web.py audit
