// The known programs, folders and users of the images `alpine` and `busybox`. Only for these images is it certain that
// a program or file is missing. Any other image may contain anything.

import type { BaseImage } from '../model/images/known-images.ts';

const names = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** The applets of BusyBox in either image. An extra name is harmless: it fails as "not simulated", not "not found". */
const applets = names(`
  [ [[ acpid add-shell addgroup adduser adjtimex ar arch arp arping ascii ash awk base32 base64 basename bbconfig bc beep
  blkdiscard blkid blockdev brctl bunzip2 busybox bzcat bzip2 cal cat chat chattr chgrp chmod chown chpasswd chpst chroot
  chrt chvt cksum clear cmp comm cp cpio crc32 crond crontab cryptpw cttyhack cut date dc dd deallocvt delgroup deluser
  depmod devmem df dhcprelay diff dirname dmesg dnsd dnsdomainname dos2unix dpkg dpkg-deb du dumpkmap dumpleases echo ed
  egrep eject env envdir envuidgid ether-wake expand expr factor fakeidentd fallocate false fatattr fbset fdisk fgrep find
  findfs flock fold free fsck fsfreeze fstrim fsync ftpd ftpget ftpput fuser getfattr getopt getty grep groups gunzip gzip
  halt hd hdparm head hexdump hexedit hostid hostname httpd hush hwclock id ifconfig ifdown ifenslave ifup inetd init
  inotifyd insmod install ionice iostat ip ipaddr ipcalc ipcrm ipcs iplink ipneigh iproute iprule iptunnel kill killall
  killall5 klogd last less link linux32 linux64 ln logger login logname logread losetup lpd ls lsattr lsmod lsof lspci lsusb
  lzcat lzma lzop man md5sum mdev mesg microcom mkdir mkdosfs mke2fs mkfifo mknod mkpasswd mkswap mktemp modinfo modprobe
  more mount mountpoint mpstat mv nameif nc netstat nice nl nmeter nohup nologin nproc nsenter nslookup ntpd od partprobe
  passwd paste patch pgrep pidof ping ping6 pivot_root pkill pmap poweroff printenv printf ps pscan pstree pwd pwdx rdate
  readlink realpath reboot renice reset resize rev rm rmdir rmmod route rpm run-parts runsv runsvdir script sed sendmail seq
  setpriv setsid setuidgid sh sha1sum sha256sum sha3sum sha512sum shred shuf sleep softlimit sort split ssl_client
  start-stop-daemon stat strings stty su sum sv svlogd swapoff swapon sync sysctl syslogd tac tail tar taskset tc tcpsvd tee
  telnet telnetd test tftp tftpd time timeout top touch tr traceroute traceroute6 tree true truncate ts tsort tty udhcpc
  udhcpd udpsvd umount uname unexpand uniq unix2dos unlink unlzma unshare unxz unzip uptime users usleep uudecode uuencode
  vi w wall watch watchdog wc wget which who whoami whois xargs xxd xz xzcat yes zcat`);
const alpinePrograms = names('apk getconf getent iconv ldconfig ldd scanelf');

export function hasProgram(image: BaseImage, name: string): boolean {
  return applets.has(name) || (image !== 'busybox' && alpinePrograms.has(name));
}

/** Programs that users commonly run with `docker exec` in other images. */
const commonPrograms = names(`
  apt apt-get bash curl dig dnf drill etcdctl getent git go haproxy host htop java jq make mariadb mongo mongosh mysql
  mysqladmin mysqldump nano nginx node npm openssl perl pg_dump pg_isready php pip psql python python3 rabbitmqctl
  redis-cli redis-server ruby ss ssh sudo tcpdump vim yum zsh`);

/** Whether an image of unknown contents may well have a program. */
export function isCommonProgram(name: string): boolean {
  return name.includes('/') || commonPrograms.has(name) || hasProgram('alpine', name);
}

const commonTopLevel =
  /^\/(?:app|boot|code|config|data|docker-entrypoint.*|entrypoint.*|home|lib\w*|media|mnt|opt|run|sbin|src|srv|.*\.sh)$/;

/** Whether an image of unknown contents is unlikely to have a path. True for an uncommon name directly below `/`. */
export function isUnlikelyPath(path: string): boolean {
  return /^\/[^/]+$/.test(path) && !commonFolders.has(path) && !commonTopLevel.test(path);
}

/** The folders that programs are looked up in. */
export const programFolder = /^(?:\/usr(?:\/local)?)?\/s?bin\//;

/** Folders that every image is taken to have. */
const commonFolders = names('/ /bin /dev /dev/shm /etc /proc /root /sys /tmp /usr /var');

const alpineFolders = names(
  '/home /lib /media /mnt /opt /run /sbin /srv /var/log /var/opt /var/run /var/tmp',
);
const busyboxFolders = names('/home /lib /lib64 /var/spool /var/www');

export function imageFolders(image: BaseImage | undefined): readonly string[] {
  if (image === undefined) return [...commonFolders];
  return [...commonFolders, ...(image === 'busybox' ? busyboxFolders : alpineFolders)];
}

const systemPath = /^\/(?:bin|sbin|usr|lib|lib64|proc|sys|media|dev(?!\/shm))(?:\/|$)|^\/(?:etc|var)$/;
const systemFile =
  /^\/etc\/(?:alpine-release|apk|fstab|group|inittab|issue|localtime|motd|mtab|network|nsswitch\.conf|os-release|passwd|profile|protocols|services|shadow|shells|ssl|crontabs|periodic)(?:\/|$)|^\/var\/(?:cache|lib|spool)$/;

/** Whether it is known that the image has nothing at or below a path, apart from `imageFolders`. */
export function isKnownEmpty(image: BaseImage | undefined, path: string): boolean {
  if (image === undefined) return /^\/(?:tmp|dev\/shm|run\/secrets)(?:\/|$)/.test(path);
  return !systemPath.test(path) && !systemFile.test(path);
}

const alpineUsers = { root: 0, bin: 1, daemon: 2, mail: 8, ftp: 21, guest: 405, nobody: 65_534 };

/** The users that services are commonly run as, by name. */
export const knownUsers: Readonly<Record<BaseImage, ReadonlyMap<string, number>>> = {
  alpine: new Map(Object.entries(alpineUsers)),
  'old-alpine': new Map(Object.entries({ ...alpineUsers, postgres: 70 })),
  busybox: new Map(Object.entries({ root: 0, daemon: 1, bin: 2, mail: 8, 'www-data': 33, nobody: 65_534 })),
};
