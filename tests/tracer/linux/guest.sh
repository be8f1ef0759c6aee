#!/bin/bash
# The first process of User Mode Linux. record.py prepares the folder $WORK, and sets $FS.
export PATH=/usr/sbin:/usr/bin DM_DISABLE_UDEV=1
[ $$ = 1 ] && [ -d "${WORK:?}" ] && [ -n "${FS:?}" ] || exit 2
set -eo pipefail
trap 'sleep 1; busybox poweroff -f' EXIT
mount -t proc proc /proc
mount -t sysfs sys /sys
mount -t tmpfs -o size=2g tmpfs /mnt
mkdir /mnt/m
for module in block/loop md/dm-mod md/dm-log-writes md/dm-delay; do
  busybox insmod /usr/lib/uml/modules/*/kernel/drivers/"$module".ko
done
tar -C /mnt -xf "$WORK/blank.tar"
sectors=$(($(stat -c %s /mnt/blank) / 512))
echo "# Linux $(uname -r)"

calls() { IFS=';' read -ra words <<<"$1" && (cd /mnt/m/d && exec "$WORK/file_calls" "${words[@]}"); }

while IFS='|' read -r setup run; do
  rm -f /mnt/log
  truncate -s 40m /mnt/log
  cp /mnt/blank /mnt/disk
  losetup /dev/loop0 /mnt/disk
  losetup /dev/loop1 /mnt/log
  # A write takes 5 ms. An instant disk would hide the races between data and the journal.
  dmsetup create slow --table "0 $sectors delay /dev/loop0 0 0 /dev/loop0 0 5"
  dmsetup create log --table "0 $sectors log-writes /dev/dm-0 /dev/loop1"
  mount -t "$FS" /dev/dm-1 /mnt/m
  mkdir /mnt/m/d
  calls "$setup;syncfs ."
  dmsetup message log 0 mark begin
  calls "$run"
  dmsetup message log 0 mark end
  umount /mnt/m
  dmsetup remove log slow
  losetup -d /dev/loop0 /dev/loop1
  cp /mnt/blank /mnt/disk
  echo "calls $setup|$run"
  "$WORK/replay_log" /mnt/disk /mnt/log "$FS" | uniq
done <"$WORK/sequences"
