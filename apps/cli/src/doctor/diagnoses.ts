import { probePrograms } from "@leaderlab/check-probes";
import { getInstallHint, isWindows } from "@leaderlab/files/system";
import { defaultWebPort } from "@leaderlab/lab-core/options";
import { tryListen } from "@leaderlab/rpc/ports";
import { program } from "@leaderlab/text";
import { upFlags as flags } from "../up/up-flags.ts";

/** The result of checking one requirement. */
export interface Diagnosis {
  /**
   * `problem` means that `leaderlab up` would fail. `missing` means that an optional feature is
   * unavailable.
   */
  readonly result: "ok" | "problem" | "missing";
  readonly what: string;
  /** How to fix it. Undefined if the result is `ok`. */
  readonly advice?: string;
}

const nodes = flags.nodes.read([], "nodes");

/** The port ranges that `leaderlab up` uses. Each starts at its flag's default. */
const ports = [
  { flag: "port", count: 1, what: "the web UI" },
  { flag: "etcd-port", count: 1, what: "etcd" },
  { flag: "rest-port", count: nodes, what: "the nodes' REST API" },
  { flag: "rpc-port", count: nodes, what: "the nodes' gRPC API" },
] as const;

/** Checks every requirement. `path` is the value of the PATH environment variable. */
export async function diagnose(path: string): Promise<readonly Diagnosis[]> {
  const node: Diagnosis = { result: "ok", what: `Node ${process.versions.node}` };
  const portChecks = await Promise.all(
    ports.map(async ({ flag, count, what }): Promise<Diagnosis> => {
      const first = Number(flags[flag].read([], flag) ?? defaultWebPort);
      const requiredPorts = Array.from({ length: count }, (_, index) => first + index);
      const errors = await Promise.all(requiredPorts.map(findPortProblem));
      const unavailablePorts = requiredPorts.filter((_, index) => errors[index] !== undefined);
      const range = count === 1 ? `port ${first}` : `ports ${first} to ${first + count - 1}`;
      if (unavailablePorts.length === 0) return { result: "ok", what: `${range}, ${what}` };
      const reasons = [...new Set(errors.filter((reason) => reason !== undefined))].join(", ");
      return {
        result: "problem",
        what: `port ${unavailablePorts.join(", ")}, ${what}: ${reasons}`,
        advice: `${program} up --${flag} 0  # picks a free one`,
      };
    }),
  );
  return [node, ...portChecks, ...checkPrograms(path)];
}

/**
 * Lists the installed programs in one line, and each missing program with its installation hint.
 */
function checkPrograms(path: string): readonly Diagnosis[] {
  if (isWindows()) {
    const what = "POSIX, for `race`, `upgrade`, `--real`, `check --shell` and starting proxies";
    return [{ result: "missing", what, advice: getInstallHint("sh") }];
  }
  const programs = probePrograms(path);
  const names = programs.flatMap(({ name, path }) => (path === undefined ? [] : [name]));
  return [
    { result: "ok", what: `programs that \`check\` can run: ${names.join(", ") || "none"}` },
    ...programs
      .filter(({ path }) => path === undefined)
      .map(({ name, source }): Diagnosis => {
        return { result: "missing", what: `${name}, for probes that call it`, advice: source };
      }),
  ];
}

/** Returns the reason why a port of 127.0.0.1 is not available, or undefined if it is. */
async function findPortProblem(port: number): Promise<string | undefined> {
  const code = await tryListen(port);
  return code === "EADDRINUSE" ? "in use" : code;
}
