#!/usr/bin/env python3

from web import audit

if twice := audit("api", "/twice"):
    raise SystemExit(f"ran twice: {twice}")
