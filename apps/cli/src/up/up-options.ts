import {
  findRealFolder,
  type LabOptions,
  type LabSettings,
  labDefaults,
  resolveSettings,
  toOptionName,
} from "@leaderlab/lab-core/options";
import { parseLndRelease } from "@leaderlab/lnd-node/release";
import { UsageError } from "@leaderlab/options";
import type { CommandLine, GivenFlags } from "../command-line/command-line.ts";
import { readEtcdUser } from "../command-line/etcd-user.ts";
import type { FlagValues } from "../command-line/flag.ts";
import { checkOutput } from "../files/check-output.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { upFlags as flags } from "./up-flags.ts";

/** The options of `leaderlab up`: those of the lab, and those of the terminal. */
export interface UpOptions extends LabSettings {
  readonly isDetached: boolean;
  /** The flags as they were typed, for the background process of `--detach`. */
  readonly givenFlags: GivenFlags;
  /** The value of `--etcd-user`. `addEtcdLogin` adds its password. */
  readonly etcdUserName: string | undefined;
  readonly isJson: boolean;
  readonly isVerbose: boolean;
  /** The file that the timeline is written to, as JSON lines. */
  readonly timelinePath: string | undefined;
}

/** The command-line definition of `leaderlab up`. */
export const upCommandLine: CommandLine<typeof flags, UpOptions> = {
  name: "up",
  forms: ["[flags]"],
  about:
    "Runs a lab: simulated nodes lnd-1, lnd-2 … that elect a leader, a funded channel to the peer alice, and a web UI. With --dir, it keeps its state, for daily development.",
  flags,
  groups: {
    Everyday: [
      "dir",
      "detach",
      "fresh",
      "seed",
      "locked",
      "nodes",
      "lnd-version",
      "lnd-flag",
      "real",
    ],
    "Peers and payments": [
      "peer",
      "peers",
      "channel",
      "network",
      "direct-payments",
      "accept-keysend",
      "accept-amp",
      "lag",
      "lightning-network",
    ],
    Chain: ["empty", "mine-every", "fee-rate", "bitcoind-auth", "no-bitcoind"],
    Cluster: [
      "ttl",
      "proxy",
      "etcd-members",
      "db",
      "fence",
      "watchdog",
      "handover",
      "no-election",
      "speed",
    ],
    "Your own etcd or Postgres": [
      "etcd",
      "etcd-user",
      "etcd-insecure-skip-verify",
      "namespace",
      "postgres",
    ],
    "Ports and addresses": [
      "port",
      "rest-port",
      "rpc-port",
      "etcd-port",
      "bitcoind-port",
      "proxy-ports",
      "listen",
      "api-listen",
      "etcd-listen",
    ],
  },
  examples: [
    "",
    "--dir .lab --detach",
    "--nodes 5 --ttl 10s",
    "--real ~/lnd-0.22",
    "--proxy",
    "--peers bob,carol --channel lnd:bob=1000000",
    "--etcd http://127.0.0.1:2379 --namespace lab-",
  ],
  read(values, _positionals, givenFlags) {
    const { dir, timeline, network, "etcd-user": etcdUserName } = values;
    if (etcdUserName !== undefined && values.etcd.length === 0)
      throw new UsageError("--etcd-user requires --etcd");
    if (timeline !== undefined && network !== undefined)
      checkOutput("--timeline", timeline, [network]);
    const defaults = dir === undefined ? labDefaults.temporary : labDefaults.stored;
    return {
      ...resolveSettings(toLabOptions(values, givenFlags), defaults),
      isDetached: values.detach,
      givenFlags,
      etcdUserName,
      isJson: values.json,
      isVerbose: values.verbose,
      timelinePath: timeline,
    };
  },
};

/** Adds the login of an external etcd, from etcdctl's variables. Throws a UsageError. */
export function addEtcdLogin(options: UpOptions, env: Terminal["env"]): UpOptions {
  if (options.etcd.length === 0) return options;
  const user = readEtcdUser(options.etcdUserName, env);
  if (user === undefined) return options;
  const given = { ...options.given, etcdUser: `${user.name}:${user.password}` };
  return { ...options, ...resolveSettings(given, options.defaults) };
}

/** Converts only the flags that were typed, because a stored lab has its own values for the rest. */
function toLabOptions(
  { "etcd-user": _name, ...values }: FlagValues<typeof flags>,
  givenFlags: GivenFlags,
): LabOptions {
  const text = values["lnd-version"];
  // For a real lnd, 0.21 means any patch, and not only the latest.
  const isReal = (values.real ?? findRealFolder({})) !== undefined;
  const release = isReal ? undefined : parseLndRelease(text ?? "");
  const plainValues = { ...values, "lnd-version": release?.version ?? text };
  const entries = Object.entries(plainValues).flatMap(([flag, value]) => {
    const name = givenFlags.has(flag) ? toOptionName(flag) : undefined;
    return name === undefined ? [] : [[name, flag.startsWith("no-") ? false : value]];
  });
  return Object.fromEntries(entries);
}
