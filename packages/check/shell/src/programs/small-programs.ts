import { baseName } from "@leaderlab/check-model";
import {
  markPartialOutput,
  notModelled,
  programResult,
  type ShellProgram,
  succeedUnlessRead,
} from "./program.ts";

/** System programs that are irrelevant to a probe's result. They succeed without output. */
export const quietPrograms =
  "trap disown bg fg chown chgrp useradd groupadd usermod adduser addgroup logger sync tput umount modprobe renice".split(
    " ",
  );

/** System programs that succeed, and whose output is unknown. With getent, every host and user exists. */
export const opaquePrograms =
  "jobs umask ulimit stty mount sysctl apt-get apt apk yum dnf ifconfig ip getent".split(" ");

export const succeed: ShellProgram = () => programResult(0);

export const echo: ShellProgram = ({ args }) => programResult(0, `${args.join(" ")}\n`);

/** Simulates one of `opaquePrograms`. */
export const opaque: ShellProgram = (call) => succeedUnlessRead(call);

/** Creates a program that prints a fixed text for each modelled list of arguments. */
export const prints =
  (outputs: { readonly [args: string]: string }): ShellProgram =>
  (call) => {
    const args = call.args.join(" ");
    if (!Object.hasOwn(outputs, args)) return notModelled(call, call.args[0] ?? "");
    return programResult(0, `${outputs[args]}\n`);
  };

/** Simulates install as a copy of its last two arguments. It succeeds even if the file is not known. */
export const install: ShellProgram = async ({ args, readFile, writeFile }) => {
  const [source = "", target = ""] = args.slice(-2);
  const text = args.includes("-d") ? undefined : await readFile(source).catch(() => undefined);
  if (text !== undefined)
    await writeFile(target.endsWith("/") ? target + baseName(source) : target, text).catch(
      () => {},
    );
  return programResult(0);
};

/** Simulates tail. The content of a log file is unknown. */
export const tail: ShellProgram = async (call) => {
  const { args, machine, original, readFile } = call;
  const log = args.find((arg) => arg.endsWith(".log"));
  const isKnown = log === undefined || (await readFile(log)) !== undefined;
  return isKnown && original !== undefined ? original(args) : machine.stubUnknown(call);
};

const maxListLength = 24;
const headLength = 8;
const tailLength = 4;

/** Prints its arguments, omitting the middle of a long list of retries. */
export const printAbridged: ShellProgram = ({ args }) => {
  const shortenedArgs =
    args.length <= maxListLength
      ? args
      : [...args.slice(0, headLength), ...args.slice(-tailLength)];
  return programResult(0, `${shortenedArgs.join("\n")}\n`);
};

/** Simulates hostname. `-i` prints the pod's address. Its domain is not known, so `-f` omits it. */
export const hostname: ShellProgram = (call) => {
  const flag = call.args.join(" ");
  if (!/^(?:-[sfiI]|--short|--fqdn)?$/.test(flag)) return notModelled(call, flag);
  const value = call.env.get(/^-i$/i.test(flag) ? "POD_IP" : "HOSTNAME") ?? "localhost";
  const isShort = flag === "-s" || flag === "--short";
  if (flag !== "" && !isShort) markPartialOutput(call);
  return programResult(0, `${isShort ? value.split(".")[0] : value}\n`);
};

/** Simulates envsubst. Variables that are not set are kept, so that they show up as unknown. */
export const envsubst: ShellProgram = (call) => {
  const { args, stdin, env } = call;
  const [format] = args;
  if (format?.startsWith("-")) return notModelled(call, format);
  const expand = (whole: string, braced?: string, plain?: string) => {
    const name = braced ?? plain ?? "";
    const isListed = format === undefined || format.split(/\W+/).includes(name);
    return (isListed ? env.get(name) : undefined) ?? whole;
  };
  return programResult(0, stdin.replace(/\$(?:\{(\w+)\}|(\w+))/g, expand));
};
