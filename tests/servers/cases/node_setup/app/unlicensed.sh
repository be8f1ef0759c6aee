#!/bin/sh
# Its last line has a colour, and no line end.
printf 'no \033[1;31mlicence'
exit 3
