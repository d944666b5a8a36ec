import { accessSync, constants, existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { ProbeProblem } from "../../run/run-settings.ts";

const elsewhere = "it is not packaged for Debian: put it on the PATH from its project's releases";

/** Where programs that probes use come from: most are Debian packages of the same name. */
const sources: { readonly [tool: string]: string } = {
  ...Object.fromEntries(
    "bash busybox curl dash jq ncat nmap openssl perl python3 telnet wget xxd"
      .split(" ")
      .map((name) => [name, `apt-get install ${name}`]),
  ),
  nc: "apt-get install netcat-openbsd",
  netcat: "apt-get install netcat-openbsd",
  grpc_health_probe: elsewhere,
  grpcurl: elsewhere,
};

/** A program that probes use, on this machine. */
export interface ProbeProgram {
  readonly name: string;
  /** Undefined when no folder of the PATH has it. */
  readonly path: string | undefined;
  /** How to get it. */
  readonly source: string;
}

/** Which of the programs that probes use there are on this PATH. */
export function probePrograms(path: string): readonly ProbeProgram[] {
  return Object.entries(sources)
    .toSorted()
    .map(([name, source]) => {
      return { name, path: findProgram(name, path), source };
    });
}

/** Programs that would act on this machine, or on others, instead of asking a node. */
const refused =
  /^(docker|docker-compose|podman|nerdctl|ctr|crictl|kubectl|helm|systemctl|service|supervisorctl|sudo|doas|su|ssh|reboot|shutdown|halt|poweroff|mount|umount|iptables|nft|ip|chroot|nsenter)$/;

/** The path of a program, or undefined when no folder of this PATH has it. */
export function findProgram(name: string, path: string): string | undefined {
  return path
    .split(delimiter)
    .filter((folder) => folder !== "")
    .map((folder) => join(folder, name))
    .find((candidate) => {
      try {
        accessSync(candidate, constants.X_OK);
        return true;
      } catch {
        return false;
      }
    });
}

/** Like `findProgram`, but throws a ProbeProblem that says where to get the program. */
export function requireProgram(name: string, path: string): string {
  const found = findProgram(name, path);
  if (found !== undefined) return found;
  const source = sources[name] ?? "put it on the PATH";
  throw new ProbeProblem(`the probe needs ${name}, which this machine does not have: ${source}`);
}

/** Programs that the lab replaces. */
const ownPrograms = /^(lncli|pidof|pgrep|hostname)$/;

/**
 * A command's program on this machine: at its path in the author's image, or else on the PATH. Throws a ProbeProblem
 * for a missing one, such as a script of the image.
 */
export function localProgram(program: string, path: string): string {
  const name = program.slice(program.lastIndexOf("/") + 1);
  if (ownPrograms.test(name)) return name;
  if (program.includes("/") && existsSync(program)) return program;
  if (findProgram(name, path) !== undefined) return name;
  throw new ProbeProblem(
    `the probe runs ${program}, which this machine does not have; a script of the image can be checked as a file`,
  );
}

/**
 * Searches a command for programs that are not run here, and for programs that probes use and this machine does not
 * have. Throws a ProbeProblem. Only words in a command position count.
 */
export function checkPrograms(command: readonly string[], path: string): void {
  for (const name of calledBy(command)) {
    if (refused.test(name)) {
      throw new ProbeProblem(
        `the probe calls ${name}, which is not run here: check the command that runs inside lnd's container instead`,
      );
    }
    if (Object.hasOwn(sources, name)) requireProgram(name, path);
  }
}

/** Text after which a command can follow. */
const before = String.raw`(?:^|[|;&(\n\x60{!]|\$\(|\b(?:if|then|else|elif|while|until|do|exec|time|timeout\s+\S+|env|xargs|nohup)\s)`;

function calledBy([program = "", ...args]: readonly string[]): ReadonlySet<string> {
  const pattern = new RegExp(
    `(?<=${before}\\s*(?:!\\s+)?(?:\\w+=\\S*\\s+)*)(?<![\\w.-])([\\w.-]+)(?=[\\s;|&)\\x60]|$)`,
    "g",
  );
  const texts = args.filter((arg) => /\s/.test(arg) || args.length === 1);
  const called = texts.flatMap((text) => [...text.matchAll(pattern)].map(([, name = ""]) => name));
  return new Set([program.slice(program.lastIndexOf("/") + 1), ...called]);
}
