import { type Clock, withTimeout } from "@leaderlab/clock";
import type { LabStatus } from "@leaderlab/lab-core";
import { CommandError } from "@leaderlab/options";
import { requestTimeoutMs, requireRunningLab } from "../lab/find-lab.ts";
import { LabApi } from "../lab/lab-api.ts";
import { locateLab, readNamedApi } from "../lab/locate-lab.ts";
import { takeFlags } from "../lab/take-flags.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { toNodeArguments } from "./script-flags.ts";

const macaroonTimeoutSeconds = 10 * 365 * 24 * 3600;

/**
 * Replaces `--dir FOLDER`, `--api URL` and `--node NAME`, which lncli does not have, with lncli's own
 * connection flags. With `isOptional`, the arguments stay as they are if there is no lab. Rejects
 * with a CommandError or a LabFolderError.
 */
export async function expandLabFlags(
  argv: readonly string[],
  terminal: Terminal,
  { isOptional }: { readonly isOptional: boolean },
): Promise<readonly string[]> {
  const { values, rest: given } = takeFlags(argv, ["dir", "api", "node"]);
  // A lab's clock may have been advanced far beyond the minute for which lncli binds its macaroon.
  const rest = [`--macaroontimeout=${macaroonTimeoutSeconds}`, ...given];
  if (values.dir === "") throw new CommandError("expected --dir FOLDER, such as --dir .lab");
  const { clock } = terminal;
  const location = await locateLab(values, terminal);
  if ("api" in location) {
    const api = new LabApi(location.api);
    const isNamed = readNamedApi(terminal.env) !== "";
    const status = await (isOptional && !isNamed ? probe(api, clock) : api.get<LabStatus>("lab"));
    if (status?.nodes === undefined) return argv;
    const lab = { network: "regtest", proxy: null, nodes: status.nodes } as const;
    return toNodeArguments({ ...lab, leader: findActingLeader(status) }, values.node, rest);
  }
  const { info, status } = await requireRunningLab(location.dir, clock);
  const leader = info.proxy === null && status ? findActingLeader(status) : undefined;
  return toNodeArguments({ ...info, leader }, values.node, rest);
}

/** Returns undefined if no lab listens. One that does not answer is an error, or lncli would call a real node. */
function probe(api: LabApi, clock: Clock): Promise<LabStatus | undefined> {
  return withTimeout(clock, requestTimeoutMs, (signal) =>
    api.get<LabStatus>("lab", signal).catch(() => {
      if (!signal.aborted) return undefined;
      throw new CommandError(
        `${api.url} does not answer; check whether the lab is suspended, or pass --lnddir for another node`,
      );
    }),
  );
}

/** Returns the leader, or else a node that has lost its election key and still serves. */
function findActingLeader({ leader, nodes = [] }: Partial<LabStatus>): string | undefined {
  return (
    leader ?? nodes.find(({ role, state }) => role === "node" && state === "SERVER_ACTIVE")?.name
  );
}
