#!/bin/sh
sleep "$WAIT"
