#!/usr/bin/env python3
import json

print(json.__file__)
