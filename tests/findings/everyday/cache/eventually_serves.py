#!/usr/bin/env python3

from web import audit

audit("api", "/prices/0")
