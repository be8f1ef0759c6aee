#!/bin/sh
exec sleep 999
