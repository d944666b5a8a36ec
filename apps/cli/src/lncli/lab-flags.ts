import type { LabStatus } from "@leaderlab/lab";
import { readRunningLab } from "@leaderlab/lab/folder";
import { CommandError } from "../command-line/usage-error.ts";
import { tryReadStatus } from "../lab/find-lab.ts";
import { getApiUrl, LabApi } from "../lab/lab-api.ts";
import { takeFlags } from "../lab/take-flags.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { toNodeArguments } from "./script-flags.ts";

const macaroonTimeoutSeconds = 10 * 365 * 24 * 3600;

/**
 * Replaces `--dir FOLDER`, `--api URL` and `--node NAME`, which lncli does not have, with lncli's own
 * connection flags. Rejects with a CommandError or a LabFolderError.
 */
export async function expandLabFlags(
  argv: readonly string[],
  { env, clock }: Terminal,
): Promise<readonly string[]> {
  const { values, rest: given } = takeFlags(argv, ["dir", "api", "node"]);
  // A lab's clock may have been advanced far beyond the minute for which lncli binds its macaroon.
  const rest = [`--macaroontimeout=${macaroonTimeoutSeconds}`, ...given];
  const { dir, api = getApiUrl(env), node } = values;
  if (dir === "") throw new CommandError("expected --dir FOLDER, such as --dir .lab");
  if (dir === undefined) {
    const { nodes, leader } = await new LabApi(api).get<LabStatus>("lab");
    return toNodeArguments({ network: "regtest", proxy: null, nodes, leader }, node, rest);
  }
  const info = await readRunningLab(dir);
  const needsLeader = info.proxy === null && info.etcdEndpoints.length > 0;
  const status = needsLeader ? await tryReadStatus(new LabApi(info.apiUrl), clock) : undefined;
  return toNodeArguments({ ...info, leader: status?.leader }, node, rest);
}
