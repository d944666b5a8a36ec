import { runBitcoinCli } from "@leaderlab/bitcoind/cli";
import { type Clock, withTimeout } from "@leaderlab/clock";
import type { LabStatus } from "@leaderlab/lab-core";
import {
  type BitcoindInfo,
  defaultBitcoind,
  getLabPaths,
  LabFolderError,
  type LabInfo,
  readLabInfo,
  splitLabId,
} from "@leaderlab/lab-core/folder";
import { spellFlag } from "@leaderlab/lab-core/messages";
import { CommandError } from "@leaderlab/options";
import { toCommandError, unsupportedExitCode } from "../command-line/usage-error.ts";
import { requireRunningLab } from "../lab/find-lab.ts";
import { LabApi, LabError } from "../lab/lab-api.ts";
import { findEnvLab, locateLab, readNamedApi } from "../lab/locate-lab.ts";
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
    return { code: error.exitCode === unsupportedExitCode ? unsupportedExitCode : 1 };
  }
}

/** Finds the lab's bitcoind, unless bitcoin-cli's own flags or variables say where to connect. */
async function findBitcoind(
  flags: { readonly dir?: string; readonly api?: string },
  args: readonly string[],
  terminal: Terminal,
) {
  const { clock } = terminal;
  const namesLab = (flags.dir ?? flags.api) !== undefined;
  if (!namesLab && (await hasOwnTarget(args, terminal))) return readEnvironment(terminal);
  const location = await locateLab(flags, terminal);
  if ("dir" in location) return watchLab(location.dir, clock);
  if (namesLab) return askLab(location.api);
  return withTimeout(clock, lookupTimeoutMs, (signal) => askLab(location.api, signal)).catch(
    (error) => {
      // Another lab has refused the URL, and may have bitcoind's port too.
      if (error instanceof LabError && error.httpStatus === 421) throw error;
      if (error instanceof CommandError && error.exitCode === unsupportedExitCode) throw error;
      return readEnvironment(terminal);
    },
  );
}

/**
 * Whether the user has pointed bitcoin-cli at a server. Variables that lead to a lab's bitcoind do not
 * count, because they may come from the `.env` of a lab that has left that port to another.
 */
async function hasOwnTarget(args: readonly string[], terminal: Terminal): Promise<boolean> {
  const { env, clock } = terminal;
  if (args.some((text) => /^--?rpc(port|connect|user|password)=/.test(text))) return true;
  if (!env["BITCOIND_RPC_URL"]) return false;
  const { url, user, password } = readEnvironment(terminal);
  const isGiven = (other: BitcoindInfo | null | undefined) =>
    other?.url === url && other.user === user && other.password === password;
  const dir = findEnvLab(env);
  if (dir !== undefined && isGiven(readLabInfo(getLabPaths(dir))?.bitcoind)) return false;
  const { id, url: anyLab } = splitLabId(readNamedApi(env));
  if (id === undefined) return true;
  const asked = withTimeout(clock, lookupTimeoutMs, (signal) => askLab(anyLab, signal));
  return !isGiven(await asked.catch(() => undefined));
}

async function askLab(url: string, signal?: AbortSignal): Promise<BitcoindInfo> {
  const { bitcoind } = await new LabApi(url).get<Pick<LabInfo, "bitcoind">>("connections", signal);
  if (bitcoind) return bitcoind;
  const { program } = await new LabApi(url).get<Partial<LabStatus>>("lab", signal);
  throw explainNoBitcoind("the lab", program?.startsWith("real ") === true);
}

function explainNoBitcoind(lab: string, isReal: boolean): CommandError {
  if (!isReal)
    return new CommandError(`${lab} serves no JSON-RPC; restart it without --no-bitcoind`);
  const message = `${lab} runs on real lnd and btcd, and has no bitcoind. Use the commands mine and fund, or simulate the nodes.`;
  return new CommandError(message, unsupportedExitCode);
}

function readEnvironment({ env }: Terminal): BitcoindInfo {
  return {
    url: env["BITCOIND_RPC_URL"] || defaultBitcoind.url,
    user: env["BITCOIND_RPC_USER"] || defaultBitcoind.user,
    password: env["BITCOIND_RPC_PASSWORD"] || defaultBitcoind.password,
  };
}

/** Returns a function that reads the lab's connection, or says why the lab is not ready. */
function watchLab(dir: string, clock: Clock): () => Promise<BitcoindInfo | string> {
  if (dir === "") throw new CommandError("expected --dir FOLDER, such as --dir .lab");
  return async () => {
    const lab = await requireRunningLab(dir, clock).catch((error: unknown) => {
      if (error instanceof LabFolderError) return error.describe(spellFlag);
      throw error;
    });
    if (typeof lab === "string") return lab;
    if (lab.info.bitcoind) return lab.info.bitcoind;
    throw explainNoBitcoind(`the lab in ${dir}`, lab.info.real !== undefined);
  };
}
