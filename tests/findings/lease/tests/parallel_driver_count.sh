#!/bin/sh
timeout 2 redis-cli -h store LLEN invoices
sleep 5
