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
import { getApiUrl, LabApi } from "../lab/lab-api.ts";
import { takeFlags } from "../lab/take-flags.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";

const lookupTimeoutMs = 5000;

/** Runs `leaderlab bitcoin-cli`, which takes `--dir` or `--api` anywhere besides bitcoin-cli's flags. */
export async function runBitcoinCliCommand(
  argv: readonly string[],
  terminal: Terminal,
): Promise<ExitStatus> {
  const {
    values: { dir, api },
    rest,
  } = takeFlags(argv, ["dir", "api"]);
  try {
    const defaults = dir === undefined ? await findBitcoind(api, rest, terminal) : watchLab(dir);
    return { code: await runBitcoinCli(rest, { ...terminal, defaults }) };
  } catch (thrown) {
    const error = toCommandError(thrown);
    if (!(error instanceof CommandError)) throw error;
    terminal.err(`error: ${error.message}\n`);
    return { code: 1 };
  }
}

/** Asks a running lab for its bitcoind, unless flags or variables say where to connect. */
async function findBitcoind(
  api: string | undefined,
  args: readonly string[],
  terminal: Terminal,
): Promise<BitcoindInfo> {
  const { env, clock } = terminal;
  const ask = async (url: string, signal?: AbortSignal) => {
    const { bitcoind } = await new LabApi(url).get<Pick<LabInfo, "bitcoind">>(
      "connections",
      signal,
    );
    if (bitcoind) return bitcoind;
    throw new CommandError("the lab serves no JSON-RPC; restart it without --no-bitcoind");
  };
  if (api !== undefined) return ask(api);
  const isChosen =
    env["BITCOIND_RPC_URL"] ||
    args.some((text) => /^--?rpc(port|connect|user|password)=/.test(text));
  if (isChosen) return readEnvironment(terminal);
  return withTimeout(clock, lookupTimeoutMs, (signal) => ask(getApiUrl(env), signal)).catch(() =>
    readEnvironment(terminal),
  );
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
