import { runBitcoinCli } from "@leaderlab/bitcoind/cli";
import { withTimeout } from "@leaderlab/clock";
import {
  type BitcoindInfo,
  defaultBitcoind,
  LabFolderError,
  type LabInfo,
  readRunningLab,
} from "@leaderlab/lab/folder";
import { spellFlag } from "@leaderlab/lab/messages";
import { CommandError, toCommandError } from "../command-line/usage-error.ts";
import { LabApi } from "../lab/lab-api.ts";
import { locateLab } from "../lab/locate-lab.ts";
import { takeFlags } from "../lab/take-flags.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";

const lookupTimeoutMs = 5000;

/** Runs `leaderlab bitcoin-cli`, which takes `--dir` or `--api` anywhere besides bitcoin-cli's flags. */
export async function runBitcoinCliCommand(
  argv: readonly string[],
  terminal: Terminal,
): Promise<ExitStatus> {
  const { values, rest } = takeFlags(argv, ["dir", "api"]);
  try {
    const defaults = await findBitcoind(values, rest, terminal);
    return { code: await runBitcoinCli(rest, { ...terminal, defaults }) };
  } catch (thrown) {
    const error = toCommandError(thrown);
    if (!(error instanceof CommandError)) throw error;
    terminal.err(`error: ${error.message}\n`);
    return { code: 1 };
  }
}

/** Finds the lab's bitcoind, unless bitcoin-cli's own flags or variables say where to connect. */
async function findBitcoind(
  flags: { readonly dir?: string; readonly api?: string },
  args: readonly string[],
  terminal: Terminal,
) {
  const { env, clock } = terminal;
  const namesLab = (flags.dir ?? flags.api) !== undefined;
  const hasOwnTarget =
    env["BITCOIND_RPC_URL"] ||
    args.some((text) => /^--?rpc(port|connect|user|password)=/.test(text));
  if (!namesLab && hasOwnTarget) return readEnvironment(terminal);
  const location = await locateLab(flags, terminal);
  if ("dir" in location) return watchLab(location.dir);
  if (namesLab) return askLab(location.api);
  return withTimeout(clock, lookupTimeoutMs, (signal) => askLab(location.api, signal)).catch(() =>
    readEnvironment(terminal),
  );
}

async function askLab(url: string, signal?: AbortSignal): Promise<BitcoindInfo> {
  const { bitcoind } = await new LabApi(url).get<Pick<LabInfo, "bitcoind">>("connections", signal);
  if (bitcoind) return bitcoind;
  throw new CommandError("the lab serves no JSON-RPC; restart it without --no-bitcoind");
}

function readEnvironment({ env }: Terminal): BitcoindInfo {
  return {
    url: env["BITCOIND_RPC_URL"] || defaultBitcoind.url,
    user: env["BITCOIND_RPC_USER"] || defaultBitcoind.user,
    password: env["BITCOIND_RPC_PASSWORD"] || defaultBitcoind.password,
  };
}

/** Returns a function that reads the lab's connection, or says why the lab is not ready. */
function watchLab(dir: string): () => Promise<BitcoindInfo | string> {
  if (dir === "") throw new CommandError("expected --dir FOLDER, such as --dir .lab");
  return async () => {
    const lab = await readRunningLab(dir).catch((error: unknown) => {
      if (error instanceof LabFolderError) return error.describe(spellFlag);
      throw error;
    });
    if (typeof lab === "string") return lab;
    if (lab.bitcoind) return lab.bitcoind;
    throw new CommandError(
      `the lab in ${dir} serves no JSON-RPC; restart it without --no-bitcoind`,
    );
  };
}
