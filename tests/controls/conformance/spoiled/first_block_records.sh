#!/bin/sh
mkdir "$SHARED/accepted"
