import { once } from "node:events";
import { createServer } from "node:net";
import { probePrograms } from "@leaderlab/check/run";
import { defaultWebPort, upLine } from "../up/up-options.ts";

/** One thing that leaderlab needs, as it is on this machine. */
export interface Diagnosis {
  /** ok; problem: `leaderlab up` would fail; missing: a part of its work is not possible. */
  readonly result: "ok" | "problem" | "missing";
  readonly what: string;
  /** What to do about it; undefined when it is ok. */
  readonly advice?: string;
}

const { flags } = upLine;
const nodes = flags.nodes.read([], "nodes");

/** What `leaderlab up` needs ports for: how many, from the default of a flag on. */
const ports = [
  { flag: "port", count: 1, what: "the page" },
  { flag: "etcd-port", count: 1, what: "etcd" },
  { flag: "rest-port", count: nodes, what: "REST of the nodes" },
  { flag: "rpc-port", count: nodes, what: "gRPC of the nodes" },
] as const;

/** Looks at everything that leaderlab needs; `path` is the PATH. */
export async function diagnose(path: string): Promise<readonly Diagnosis[]> {
  const node: Diagnosis = { result: "ok", what: `Node ${process.versions.node}` };
  const places = await Promise.all(
    ports.map(async ({ flag, count, what }): Promise<Diagnosis> => {
      const first = flags[flag].read([], flag) ?? defaultWebPort;
      const wanted = Array.from({ length: count }, (_, index) => first + index);
      const refusals = await Promise.all(wanted.map(refusalOf));
      const taken = wanted.filter((_, index) => refusals[index] !== undefined);
      const range = count === 1 ? `port ${first}` : `ports ${first} to ${first + count - 1}`;
      if (taken.length === 0) return { result: "ok", what: `${range}, ${what}` };
      const reasons = [...new Set(refusals.filter((reason) => reason !== undefined))].join(", ");
      return {
        result: "problem",
        what: `port ${taken.join(", ")}, ${what}: ${reasons}`,
        advice: `leaderlab up --${flag} 0 picks a free one`,
      };
    }),
  );
  return [node, ...places, ...programs(path)];
}

/** Those that are there in one line, each missing one with how to get it. */
function programs(path: string): readonly Diagnosis[] {
  const all = probePrograms(path);
  const names = all.flatMap(({ name, path }) => (path === undefined ? [] : [name]));
  return [
    { result: "ok", what: `programs that \`check\` can run: ${names.join(", ") || "none"}` },
    ...all
      .filter(({ path }) => path === undefined)
      .map(({ name, source }): Diagnosis => {
        return { result: "missing", what: `${name}, for probes that call it`, advice: source };
      }),
  ];
}

/** Why a port of 127.0.0.1 cannot be listened on; undefined when it can. */
async function refusalOf(port: number): Promise<string | undefined> {
  const server = createServer().listen(port, "127.0.0.1");
  try {
    await once(server, "listening");
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === "EADDRINUSE" ? "in use" : code;
  }
  server.close();
  await once(server, "close");
  return undefined;
}
