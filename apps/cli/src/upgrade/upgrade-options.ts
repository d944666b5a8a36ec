import { isSince, versionChoices } from "@leaderlab/lnd-node/release";
import { UsageError } from "@leaderlab/options";
import type { CommandLine } from "../command-line/command-line.ts";
import {
  anyString,
  duration,
  flag,
  readVariable,
  repeatedFlag,
  toggle,
} from "../command-line/flag.ts";
import { type LndChoice, lndChoiceFlag } from "./lnd-choice.ts";
import { nodePlaceholders, unknownPlaceholder } from "./node-placeholders.ts";

/** The options of `leaderlab upgrade`. */
export interface UpgradeOptions {
  readonly from: LndChoice;
  readonly to: LndChoice;
  readonly command: readonly string[];
  readonly variables: readonly (readonly [name: string, text: string])[];
  readonly lndFlags: readonly string[];
  readonly timeoutMs: number;
  readonly isQuiet: boolean;
  readonly isJson: boolean;
}

const maxTimeoutMs = 24 * 3_600_000;

const flags = {
  from: lndChoiceFlag(
    `Your current lnd: ${versionChoices} to simulate, or a folder with real lnd and btcd. A minor version, such as 0.21, means its latest patch.`,
  ),
  to: lndChoiceFlag(
    "The target, in the same way. A folder may have a release that leaderlab does not know.",
  ),
  env: repeatedFlag({
    placeholder: "NAME=TEXT",
    help: `An extra environment variable. TEXT may contain ${nodePlaceholders}. The peer's start with peer-, as in {peer-grpc-host}.`,
    read: readVariable,
  }),
  "lnd-flag": repeatedFlag({
    placeholder: "FLAG",
    help: "An lnd flag for both nodes, such as --lnd-flag=--accept-keysend.",
    read: anyString,
  }),
  timeout: flag({
    placeholder: "DURATION",
    help: "Kill and fail a run that takes longer.",
    initial: "30m",
    read: duration,
  }),
  quiet: toggle("Hide the program's output, which otherwise goes to stderr.", "q"),
  json: toggle("Print the report as JSON."),
};

/** The command-line definition of `leaderlab upgrade`. */
export const upgradeCommandLine: CommandLine<typeof flags, UpgradeOptions> = {
  name: "upgrade",
  forms: ["--from VERSION|FOLDER --to VERSION|FOLDER [flags] -- PROGRAM [ARGUMENT ...]"],
  about: [
    "Runs a program, usually its tests, against two versions of lnd, and lists the calls, routes and fields it used that are removed, changed, deprecated or new.",
    "Each run gets a fresh, funded node with a channel to a peer, alice. The program finds it in a lab's .env variables, such as LND_GRPC_HOST, and the peer in LND_PEER_GRPC_HOST and so on. Nodes that the program starts with startLab, startLnd or leaderlab lnd use the run's version and are reported too.",
    "A folder's run sets LEADERLAB_REAL, so the program's own labs run on real lnd too. A version's run unsets it.",
  ].join("\n\n"),
  flags,
  allowPositionals: true,
  examples: [
    "--from 0.21 --to 0.22 -- npm test",
    "--from ~/lnd-0.22 --to ~/lnd-next -- npm test",
    "--from 0.18 --to 0.22 --env 'LND_SOCKET={grpc-host}' -- pytest",
  ],
  notes:
    "Exit code 0: the program works on the new version. 1: it fails only there, or uses something that was removed. 2: inconclusive, for example because it fails on both versions or a run made no successful calls. 77: real lnd cannot have one of the flags.",
  read(values, command) {
    const { from, to, env: variables, timeout: timeoutMs } = values;
    if (from === undefined || to === undefined) {
      throw new UsageError("both versions are required, such as --from 0.21 --to 0.22");
    }
    if ("version" in from && "version" in to && isSince(from, [to.version]))
      throw new UsageError("--to must be a later version than --from");
    if (!command[0]) throw new UsageError("a program is required after --, such as -- npm test");
    if (timeoutMs <= 0 || timeoutMs > maxTimeoutMs)
      throw new UsageError("--timeout must be between 1ms and 24h");
    const unknownName = unknownPlaceholder(variables.map(([, text]) => text).join(" "));
    if (unknownName !== undefined) {
      throw new UsageError(
        `--env: unknown placeholder ${unknownName}; expected ${nodePlaceholders}`,
      );
    }
    const lndFlags = values["lnd-flag"].map((text) => (text.startsWith("-") ? text : `--${text}`));
    return {
      from,
      to,
      command,
      variables,
      lndFlags,
      timeoutMs,
      isQuiet: values.quiet,
      isJson: values.json,
    };
  },
};
