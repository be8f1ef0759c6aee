#!/bin/sh
sleep "$(cat /project/shared/limit)"
kill -SEGV $$
