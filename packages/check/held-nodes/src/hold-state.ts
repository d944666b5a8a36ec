import { writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import type { HeldState } from "@leaderlab/check-model";
import type { Clock, Random } from "@leaderlab/clock";
import { faultKinds, type Undo } from "@leaderlab/cluster-faults";
import { type Relay, startRelay } from "@leaderlab/cluster-faults/links";
import type { WalletState } from "@leaderlab/lnd-node";
import { lndStates } from "@leaderlab/lnd-timing";
import { createCertificate } from "@leaderlab/rpc/certificate";
import { startGarbagePort, startUnrelatedSite } from "./garbage-port.ts";
import { startHeldLnd } from "./held-lnd.ts";
import type { HeldNode, HeldPorts } from "./held-node.ts";
import { clientPaths, copyCertificate, makeLndFolder } from "./lnd-folder.ts";
import { type FakeListener, startSilentPort } from "./silent-port.ts";
import { autoUnlockFlag, startRecipes } from "./start-recipes.ts";

export interface HoldStateOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly lndDir: string;
  /** A template directory with a wallet and a certificate. */
  readonly walletFolder: string;
  readonly ports: HeldPorts;
  readonly slowMs: number;
  readonly isStoppable: boolean;
}

export interface HeldProcess {
  readonly ports: HeldPorts;
  readonly guises?: HeldNode["guises"];
  /** Moves to another state without a restart. Resolves with false if a real lnd could not. */
  advanceTo?(state: HeldState): Promise<boolean>;
  release(): Promise<void>;
}

type Setup = (options: HoldStateOptions) => Promise<HeldProcess>;

/** The states that a node with a wallet goes through by itself, in order. */
const startupSequence = lndStates.filter((state) => state !== "NON_EXISTING");

/** How to set up each state that is not one of lnd's own. */
const setups: { readonly [S in Exclude<HeldState, WalletState>]: Setup } = {
  migrating: createSetup("migrating"),
  "nothing-listening": async (options) => {
    makeLndFolder(options.lndDir, options.walletFolder);
    return { ports: options.ports, release: async () => {} };
  },
  hanging: withoutLnd(startSilentPort),
  "stopped-leader": async (options) => {
    const heldProcess = await holdPausable({ ...options, isStoppable: true });
    await heldProcess.advanceTo?.("stopped-leader");
    return heldProcess;
  },
  "tls-changed": async (options) => {
    const heldProcess = await createSetup("tls-changed")(options);
    await changeCertificate(options);
    return heldProcess;
  },
  garbage: holdGarbage,
  syncing: createSetup("syncing"),
  slow: (options) => createSetup("slow", [`--sim.rpc-delay=*:${options.slowMs}ms`])(options),
};

/** Puts a node into a state and holds it there. Rejects if a port is in use. */
export function holdState(state: HeldState, options: HoldStateOptions): Promise<HeldProcess> {
  if (Object.hasOwn(setups, state)) return setups[state as keyof typeof setups](options);
  const unlocksItself = startRecipes[state].flags.includes(autoUnlockFlag);
  return unlocksItself ? holdDuringStartup(state)(options) : createSetup(state)(options);
}

function createSetup(state: HeldState, extraFlags: readonly string[] = []): Setup {
  const { reaches, flags, hasWallet = true } = startRecipes[state];
  return async (options) => {
    makeLndFolder(options.lndDir, hasWallet ? options.walletFolder : undefined);
    if (!hasWallet) copyCertificate(options.walletFolder, options.lndDir);
    return holdLnd(options, reaches, [...flags, ...extraFlags]);
  };
}

/** Returns a setup for an lnd that unlocks its own wallet, and can be advanced to later states. */
function holdDuringStartup(state: HeldState): Setup {
  const start = createSetup(state);
  return (options) => (options.isStoppable ? holdPausable(options, start) : start(options));
}

async function holdLnd(
  { clock, random, lndDir, ports }: HoldStateOptions,
  state: WalletState,
  flags: readonly string[],
): Promise<HeldProcess> {
  const lnd = await startHeldLnd({ clock, random, lndDir, ports, flags, state });
  let currentState = flags.includes(autoUnlockFlag) ? state : undefined;
  return {
    ports: lnd.ports,
    advanceTo: async (targetState) => {
      const isAhead =
        stepIndex(currentState) >= 0 && stepIndex(targetState) > stepIndex(currentState);
      if (!isAhead) return false;
      currentState = targetState as WalletState;
      await lnd.advanceTo(currentState);
      return true;
    },
    release: () => lnd.stop(),
  };
}

const stepIndex = (state: string | undefined) =>
  (startupSequence as readonly unknown[]).indexOf(state);

/** Starts a listener on both ports. If the second is in use, the first is released again. */
async function listenOnBothPorts(
  ports: HeldPorts,
  start: (port: number, portName: keyof HeldPorts) => Promise<FakeListener>,
): Promise<HeldProcess> {
  const rest = await start(ports.rest, "rest");
  try {
    const rpc = await start(ports.rpc, "rpc");
    return {
      ports: { rest: rest.port, rpc: rpc.port },
      release: async () => void (await Promise.all([rest.stop(), rpc.stop()])),
    };
  } catch (error) {
    await rest.stop();
    throw error;
  }
}

function withoutLnd(start: (port: number) => Promise<FakeListener>): Setup {
  return (options) => {
    makeLndFolder(options.lndDir, options.walletFolder);
    return listenOnBothPorts(options.ports, start);
  };
}

/**
 * Starts a node that can be paused and resumed, as with SIGSTOP. While it is paused, the kernel
 * accepts new connections and keeps existing ones, but nothing is read or written.
 */
async function holdPausable(
  options: HoldStateOptions,
  start: Setup = holdDuringStartup("SERVER_ACTIVE"),
): Promise<HeldProcess> {
  const heldProcess = await start({ ...options, isStoppable: false, ports: { rest: 0, rpc: 0 } });
  const relays: Relay[] = [];
  const startRelayOn = (to: number, port: number) =>
    relayTo(to, port, options).then((relay) => {
      relays.push(relay);
      return { port: relay.address.port, stop: () => relay.stop() };
    });
  try {
    const { ports, release } = await listenOnBothPorts(options.ports, (port, portName) =>
      startRelayOn(heldProcess.ports[portName], port),
    );
    return {
      ports,
      advanceTo: createTransitions(heldProcess, relays),
      release: async () => {
        await release();
        await heldProcess.release();
      },
    };
  } catch (error) {
    await heldProcess.release();
    throw error;
  }
}

function relayTo(to: number, port: number, { clock, random }: HoldStateOptions): Promise<Relay> {
  const host = "127.0.0.1";
  return startRelay({ clock, random, listen: { host, port }, to: () => ({ host, port: to }) });
}

function createTransitions(
  heldProcess: HeldProcess,
  relays: readonly Relay[],
): NonNullable<HeldProcess["advanceTo"]> {
  let undos: readonly Undo[] = [];
  return async (state) => {
    const isStopped = undos.length > 0;
    if (state === "stopped-leader" && !isStopped) {
      await heldProcess.advanceTo?.("SERVER_ACTIVE");
      const toxic = faultKinds.blackhole.toxic({});
      undos = relays.map((relay) => relay.addToxic({ toxic, direction: "both" }));
      return true;
    }
    if (!isStopped) return (await heldProcess.advanceTo?.(state)) ?? false;
    if (state !== "SERVER_ACTIVE") return false;
    for (const undo of undos) await undo();
    undos = [];
    return true;
  };
}

/** Replaces the certificate on disk while the node keeps serving the old one. */
async function changeCertificate({ clock, random, lndDir }: HoldStateOptions): Promise<void> {
  const nowMs = clock.unixNow();
  const { cert, key } = await createCertificate({
    curve: "P-256",
    hash: "SHA-256",
    name: [
      ["O", "lnd autogenerated cert"],
      ["CN", hostname()],
    ],
    dnsNames: [hostname(), "localhost"],
    ipAddresses: ["127.0.0.1", "::1"],
    notBefore: nowMs - 86_400_000,
    notAfter: nowMs + 86_400_000,
    keyUsage: ["digitalSignature", "keyEncipherment", "certSign"],
    extendedKeyUsage: ["serverAuth"],
    serialNumber: random.nextBytes(16),
  });
  writeFileSync(join(lndDir, "tls.cert"), cert, { mode: 0o644 });
  writeFileSync(join(lndDir, "tls.key"), key, { mode: 0o600 });
}

async function holdGarbage(options: HoldStateOptions): Promise<HeldProcess> {
  const { lndDir } = options;
  const garbageServer = await withoutLnd(startGarbagePort)(options);
  const { certificatePath } = clientPaths(lndDir);
  const files = { certificatePath, keyPath: join(lndDir, "tls.key") };
  const unrelatedSite = await listenOnBothPorts({ rest: 0, rpc: 0 }, (port) =>
    startUnrelatedSite(port, files),
  );
  return {
    ports: garbageServer.ports,
    guises: [
      { name: "bytes", ports: garbageServer.ports },
      { name: "a foreign page", ports: unrelatedSite.ports },
    ],
    release: async () =>
      void (await Promise.all([garbageServer.release(), unrelatedSite.release()])),
  };
}
