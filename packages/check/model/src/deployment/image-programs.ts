import type { LndRelease } from "@leaderlab/lnd-node/release";
import type { ProcessSpec } from "./launch.ts";
import { isOfficialImage, parseImageVersion } from "./lnd-image.ts";
import { isWatchdogPath } from "./watchdog.ts";

/**
 * The programs in every official lnd image: BusyBox, Alpine's tools, some shell builtins, and the
 * packages that lnd's Dockerfile installs. It is the union over Alpine's releases, because a
 * missing entry would cause a false positive.
 */
const programs = new Set(
  `[ [[ acpid add-shell addgroup adduser adjtimex apk arch arp arping ash awk base64 basename bash bbconfig bc beep bg blkdiscard
  blkid blockdev brctl bunzip2 busybox bzcat bzip2 c_rehash cal cat chattr chgrp chmod chown chpasswd chroot chvt cksum clear cmp
  comm cp cpio crond crontab cryptpw cut date dc dd deallocvt delgroup deluser depmod df diff dirname disown dmesg dnsdomainname
  dos2unix du dumpkmap echo ed egrep eject env ether-wake expand expr factor fallocate false fatattr fbset fbsplash fdflush fdisk fg
  fgrep find findfs flock fold free fsck fstrim fsync fuser getconf getent getopt getty gpg gpgv grep groups gunzip gzip halt hd head
  hexdump hostid hostname hwclock iconv id ifconfig ifdown ifenslave ifup init inotifyd insmod install ionice iostat ip ipaddr ipcalc
  ipcrm ipcs iplink ipneigh iproute iprule iptunnel jobs kbd_mode kill killall killall5 klogd last ldconfig ldd less link linux32
  linux64 ln lncli lnd loadfont loadkmap logger login logread losetup ls lsattr lsmod lsof lsusb lzcat lzma lzop lzopcat makemime
  md5sum mdev mesg microcom mkdir mkdosfs mkfifo mkfs.vfat mknod mkpasswd mkswap mktemp modinfo modprobe more mount mountpoint mpstat
  mv nameif nanddump nandwrite nbd-client nc netstat nice nl nmeter nohup nologin nproc nsenter nslookup ntpd od openvt partprobe
  passwd paste patch pgrep pidof ping ping6 pipe_progress pivot_root pkill pmap poweroff printenv printf ps pscan pstree pwd pwdx
  raidautorun rdate rdev readahead readlink realpath reboot reformime remove-shell renice reset resize rev rfkill rm rmdir rmmod route
  run-parts scanelf sed sendmail seq setconsole setfont setkeycodes setlogcons setpriv setserial setsid sh sha1sum sha256sum sha3sum
  sha512sum showkey shred shuf slattach sleep sort split ssl_client stat strings stty su sum swapoff swapon switch_root sync sysctl
  syslogd tac tail tar tee test time timeout top touch tr traceroute traceroute6 trap tree true truncate tty ttysize tunctl udhcpc
  udhcpc6 ulimit umask umount uname unexpand uniq unix2dos unlink unlzma unlzop unshare unxz unzip update-ca-certificates uptime usleep
  uudecode uuencode vconfig verify-install.sh vi vlock volname watch watchdog wc wget which who whoami whois xargs xxd xzcat yes zcat
  zcip`.split(/\s+/),
);

/** The minor versions whose image has a program, according to lnd's Dockerfile at each tag. */
const installedVersions = new Map<string, { readonly from: number; readonly to?: number }>([
  ["jq", { from: 11 }],
  ["curl", { from: 12, to: 20 }],
]);

/** Returns an official lnd image's minor version, Infinity if it has none, or undefined for other images. */
export function getOfficialMinorVersion(image: string): number | undefined {
  return isOfficialImage(image)
    ? (parseImageVersion(image)?.minor ?? Number.POSITIVE_INFINITY)
    : undefined;
}

/** Returns whether an image is known to have BusyBox's wget. GNU's replaced it when curl was removed. */
export const hasBusyBoxWget = (image = "") =>
  isOfficialImage(image) && (getOfficialMinorVersion(image) ?? 0) < 21;

/** Returns whether only some releases of the official image have a program. */
export const isInSomeImages = (program: string) => installedVersions.has(program);

/**
 * Returns a phrase such as `no curl since 0.21` if an official image is known to lack a program.
 * `release` applies if the tag has no version, or a newer one.
 */
export function describeMissingProgram(
  image: string,
  program: string,
  release?: LndRelease,
): string | undefined {
  const tagged = getOfficialMinorVersion(image);
  const version = tagged && Math.min(tagged, release?.minor ?? tagged);
  if (version === undefined || programs.has(program)) return undefined;
  const { from, to = Number.POSITIVE_INFINITY } = installedVersions.get(program) ?? {};
  if (from === undefined) return `no ${program}`;
  if (version < from) return `no ${program} before 0.${from}`;
  return version > to ? `no ${program} since 0.${to + 1}` : undefined;
}

/**
 * Returns the paths that may contain programs which a container's image lacks: its mounts, and the
 * destinations of commands such as `cp`. The list includes `/` if a destination is unknown.
 */
export function listExtraPaths(
  mounts: readonly string[],
  commands: string,
  readFile: ProcessSpec["readFile"],
): readonly string[] {
  const texts = new Set([commands]);
  for (const text of texts) {
    for (const word of text.match(/[\w./-]+/g) ?? []) {
      if (isWatchdogPath(word)) continue;
      const script = word.startsWith("/") ? readFile(word)?.text.text : undefined;
      if (script === undefined && word.endsWith(".sh")) return ["/"];
      if (script !== undefined)
        texts.add(script.replace(/^[ \t]*#.*/gm, "").replaceAll("\\\n", " "));
    }
  }
  const installCommand = /\b(?:apk|tar|cp|mv|ln|install|chmod)\s[^\n;&|]*/g;
  const lastPathArgument = /^(?!apk|tar).* "?(\/[\w./-]+)"?\s*$/;
  const installs = [...texts].join("\n").match(installCommand) ?? [];
  return [...mounts, ...installs.map((command) => lastPathArgument.exec(command)?.[1] ?? "/")];
}
