#!/usr/bin/env python3

from web import audit

assert audit("api", "/total") == "500"
