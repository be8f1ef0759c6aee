#!/bin/sh
rm up
exec sleep 999
