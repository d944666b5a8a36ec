import { ProgramFlags } from "./parse-flags.ts";
import { endedWith, type ShellProgram } from "./program.ts";

/** Programs of the system that do something which no check is about, and succeed. */
export const quietPrograms =
  `trap kill pkill killall jobs disown bg fg umask ulimit chown chgrp useradd groupadd usermod adduser addgroup logger
   sync stty tput install mount umount modprobe sysctl apt-get apt apk yum dnf ifconfig ip renice`.split(
    /\s+/,
  );

/** Succeeds and prints nothing. */
export const succeed: ShellProgram = () => endedWith(0);

/** A program that always prints the same. */
export const prints =
  (text: string): ShellProgram =>
  () =>
    endedWith(0, `${text}\n`);

/** getent: every host of the script exists. */
export const getent: ShellProgram = ({ args }) => {
  return args[0] === "hosts" || args[0] === "ahosts"
    ? endedWith(0, `127.0.0.1       ${args[1]}\n`)
    : endedWith(0, `${args[1]}:x:1000:1000::/root:/bin/sh\n`);
};

/** xxd, hexdump and od: bytes as hexadecimal digits, as scripts send macaroons. */
export const hexDump: ShellProgram = async ({ name, args, stdin, readFile }) => {
  const [path] = new ProgramFlags(args, "c l e n A t j N w").rest;
  const bytes = path === undefined ? stdin : await readFile(path);
  if (bytes === undefined) return endedWith(2, "", `${name}: ${path}: No such file or directory\n`);
  const digits = [...bytes].map((char) => char.charCodeAt(0).toString(16).padStart(2, "0"));
  return endedWith(0, `${digits.join(name === "od" ? " " : "")}\n`);
};

/** tail: what a log says is not known. */
export const tail: ShellProgram = async (call) => {
  const { args, machine, original, readFile } = call;
  const log = args.find((arg) => arg.endsWith(".log"));
  const isKnown = log === undefined || (await readFile(log)) !== undefined;
  return isKnown && original !== undefined ? original(args) : machine.guess(call);
};

const longList = 24;
const [firstTries, lastTries] = [8, 4] as const;

/** A long list of tries without most of its middle, where each does what the one before did. */
export const shortenedList: ShellProgram = ({ args }) => {
  const kept =
    args.length <= longList ? args : [...args.slice(0, firstTries), ...args.slice(-lastTries)];
  return endedWith(0, `${kept.join("\n")}\n`);
};
