/** The options of a lab on real lnd. */
import { realVariable } from "@leaderlab/lnd-node/release";
import { findRefusedLabFlags } from "@leaderlab/real-lnd/allowed-flags";
import { UnsupportedError } from "../messages/lab-error.ts";
import type { Spelling } from "../messages/lab-message.ts";
import type { LabOptions } from "./lab-options.ts";

/** Returns the folder with the real programs on which a lab runs, or undefined if it is simulated. */
export function findRealFolder({ real }: Pick<LabOptions, "real">): string | undefined {
  return (real ?? process.env[realVariable]) || undefined;
}

const isSet = (value: unknown) => Boolean(Array.isArray(value) ? value.length : value);
const always = () => true;

/**
 * Whether each option asks for something that only simulated nodes have. Every option is listed, so
 * that a new one needs a decision. The ports of servers that the lab does not start may be 0.
 */
const needsSimulation: {
  readonly [Name in keyof LabOptions]-?: false | ((value: never) => boolean);
} = {
  real: false,
  nodes: (count: number) => count !== 1,
  ttl: false,
  proxy: isSet,
  locked: isSet,
  clock: (kind: string) => kind !== "real",
  speed: (speed: number) => speed !== 1,
  peers: false,
  channels: false,
  network: false,
  empty: isSet,
  directPayments: isSet,
  mineEvery: false,
  feeRate: false,
  lag: isSet,
  lndVersion: false,
  lndFlags: false,
  acceptKeysend: false,
  acceptAmp: false,
  dir: false,
  fresh: false,
  seed: always,
  db: always,
  postgres: always,
  fence: isSet,
  watchdog: isSet,
  handover: isSet,
  election: (isOn: boolean) => !isOn,
  etcd: isSet,
  etcdUser: always,
  etcdInsecureSkipVerify: isSet,
  etcdMembers: (count: number) => count !== 1,
  namespace: isSet,
  listen: false,
  apiListen: false,
  etcdListen: always,
  port: false,
  rpcPort: false,
  restPort: false,
  etcdPort: isSet,
  proxyPorts: always,
  bitcoind: isSet,
  bitcoindPort: isSet,
  bitcoindAuth: always,
  web: false,
  peer: false,
  lightningNetwork: isSet,
  replaysByCreation: false,
};

/** Says how to get simulated nodes, which depends on how the real ones were chosen. */
function describeWayOut({ real }: LabOptions, spell: Spelling): string {
  return real === undefined ? `unset ${realVariable}` : `leave out ${spell("real")}`;
}

/** Throws an UnsupportedError for the first option that real nodes cannot have. */
export function checkRealOptions(given: LabOptions): void {
  for (const [name, value] of Object.entries(given)) {
    const test = needsSimulation[name as keyof LabOptions];
    if (value === undefined || !test || !test(value as never)) continue;
    // Any other value may be a secret.
    const shown = typeof value === "number" || typeof value === "boolean" ? value : undefined;
    throw new UnsupportedError(
      (spell) =>
        `a lab on real lnd cannot have ${spell(name, shown)}. Leave it out, or ${describeWayOut(given, spell)} to simulate the nodes.`,
    );
  }
}

/** Throws an UnsupportedError for a flag that could reach outside the lab, or that only a simulated node has. */
export function checkRealFlags(flags: readonly string[]): void {
  const [refused] = findRefusedLabFlags(flags);
  if (refused === undefined) return;
  throw new UnsupportedError(
    `a lab on real lnd cannot have lnd's ${refused}. It passes only flags that are known to keep lnd on regtest, on loopback and in the lab's folder. Leave it out.`,
  );
}

/** Throws an UnsupportedError unless a real lnd has the version that was asked for, such as 0.21 or 0.21.8. */
export function checkRealVersion(wanted: string | undefined, version: string): void {
  const prefix = wanted?.replace(/^v|-beta$/g, "");
  if (!prefix || version === prefix || version.startsWith(`${prefix}.`)) return;
  throw new UnsupportedError(
    (spell) =>
      `the real lnd is ${version}, so the lab cannot have ${spell("lndVersion", wanted)}. Leave it out, or choose a folder with that version.`,
  );
}
