import { existsSync } from "node:fs";
import { baseName } from "@leaderlab/check-model";
import { findProgram, getInstallHint } from "@leaderlab/files/system";
import { ProbeError } from "../common/run-settings.ts";

/** Programs that probes commonly use, and that systems have packages for. */
const packagedPrograms =
  "bash busybox curl dash jq nc ncat netcat nmap openssl perl python3 telnet timeout wget xxd".split(
    " ",
  );
const commonPrograms = [...packagedPrograms, "grpc_health_probe", "grpcurl"].toSorted();

function describeSource(name: string): string {
  return packagedPrograms.includes(name)
    ? getInstallHint(name)
    : "download it from its project's releases, and put it on the PATH";
}

/** A program that probes commonly use, and whether this machine has it. */
export interface ProbeProgram {
  readonly name: string;
  /** Undefined if it is not on the PATH. */
  readonly path: string | undefined;
  readonly source: string;
}

/** Looks up the programs that probes commonly use on a PATH. */
export function probePrograms(path: string): readonly ProbeProgram[] {
  return commonPrograms.map((name) => ({
    name,
    path: findProgram(name, path),
    source: describeSource(name),
  }));
}

/** Programs that would act on this machine or on others instead of querying a node. */
const forbiddenPrograms =
  /^(docker|docker-compose|podman|nerdctl|ctr|crictl|kubectl|helm|systemctl|service|supervisorctl|sudo|doas|su|ssh|reboot|shutdown|halt|poweroff|mount|umount|iptables|nft|ip|chroot|nsenter)$/;

/** Returns a program's path. Throws a ProbeError that says where to get a missing one. */
export function requireProgram(name: string, path: string): string {
  const programPath = findProgram(name, path);
  if (programPath !== undefined) return programPath;
  const source = describeSource(name);
  throw new ProbeError(`the probe needs ${name}, which this machine does not have: ${source}`);
}

const shimmedPrograms = /^(lncli|pidof|pgrep|hostname)$/;

/** Resolves a program by its exact path, or else on the PATH. Throws a ProbeError if it is missing. */
export function localProgram(program: string, path: string): string {
  const name = baseName(program);
  if (shimmedPrograms.test(name)) return name;
  if (program.includes("/") && existsSync(program)) return program;
  if (findProgram(name, path) !== undefined) return name;
  throw new ProbeError(
    `the probe runs ${program}, which this machine does not have; a script of the image can be checked as a file`,
  );
}

/**
 * Throws a ProbeError if a command calls a program that must not run here, or a common one that
 * is not installed. Only words in command position count.
 */
export function checkPrograms(command: readonly string[], path: string): void {
  for (const name of findCalledPrograms(command)) {
    if (forbiddenPrograms.test(name)) {
      throw new ProbeError(
        `the probe calls ${name}, which is not run here: check the command that runs inside lnd's container instead`,
      );
    }
    if (commonPrograms.includes(name)) requireProgram(name, path);
  }
}

const commandPrefix = String.raw`(?:^|[|;&(\n\x60{!]|\$\(|\b(?:if|then|else|elif|while|until|do|exec|time|timeout\s+\S+|env|xargs|nohup)\s)`;

/** Matches the `!` and the `NAME=value` assignments that can come before a program's name. */
const modifiers = String.raw`\s*(?:!\s+)?(?:\w+=\S*\s+)*`;
/** Captures a whole word. `\x60` is a backtick. */
const programName = String.raw`(?<![\w.-])([\w.-]+)(?=[\s;|&)\x60]|$)`;

function findCalledPrograms([program = "", ...args]: readonly string[]): ReadonlySet<string> {
  const pattern = new RegExp(`(?<=${commandPrefix}${modifiers})${programName}`, "g");
  const mayBeScript = (arg: string) => /\s/.test(arg) || args.length === 1;
  const calledPrograms = args
    .filter(mayBeScript)
    .flatMap((text) => [...text.matchAll(pattern)].map(([, name = ""]) => name));
  return new Set([baseName(program), ...calledPrograms]);
}
