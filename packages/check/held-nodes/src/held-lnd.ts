import type { Clock, Random } from "@leaderlab/clock";
import {
  type LndNode,
  parseLndConfig,
  quickKey,
  silentLog,
  thisMachine,
  type WalletState,
} from "@leaderlab/lnd-node";
import { startLndNode } from "@leaderlab/lnd-sim";
import type { HeldPorts } from "./held-node.ts";

export interface HeldLndOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly lndDir: string;
  /** A port of 0 picks a free one. */
  readonly ports: HeldPorts;
  readonly flags: readonly string[];
  readonly state: WalletState;
}

export interface HeldLnd {
  readonly ports: HeldPorts;
  /** Lets the node continue to a later state, and resolves when it gets there. */
  advanceTo(state: WalletState): Promise<void>;
  stop(): Promise<void>;
}

const commonFlags = ["--bitcoin.regtest", "--bitcoin.node=nochainbackend"] as const;

/**
 * Starts a simulated lnd, and resolves once it is in `state`. Rejects with a ListenError if a port
 * is in use, or with an Error if lnd exits first.
 */
export async function startHeldLnd(options: HeldLndOptions): Promise<HeldLnd> {
  const { clock, random, lndDir, ports, flags, state } = options;
  const outcome = parseLndConfig([
    ...commonFlags,
    `--lnddir=${lndDir}`,
    `--restlisten=127.0.0.1:${ports.rest}`,
    `--rpclisten=127.0.0.1:${ports.rpc}`,
    ...flags,
  ]);
  if (outcome.outcome !== "config") throw new Error(outcome.stderr.join("\n"));
  const listeners = new Set<() => void>();
  const lnd = await startLndNode(outcome.config, {
    clock,
    random,
    log: silentLog,
    machine: { ...thisMachine, deriveKey: quickKey, acceptsDefaultPassword: true },
    onEvent: () => {
      for (const listener of listeners) listener();
    },
  });
  const waitForState = (targetState: WalletState) => {
    const reached = new Promise<void>((resolve) => {
      const listener = () => {
        if (lnd.state === targetState) resolve();
      };
      listeners.add(listener);
      listener();
    });
    return Promise.race([reached, rejectOnExit(lnd, targetState)]).finally(() => listeners.clear());
  };
  await waitForState(state);
  return {
    ports: { rest: parsePort(lnd.restAddresses), rpc: parsePort(lnd.rpcAddresses) },
    advanceTo: (targetState) => {
      const isServing = targetState === "SERVER_ACTIVE";
      lnd.overrides.update({ holdIn: isServing ? null : targetState, syncedToChain: isServing });
      return waitForState(targetState);
    },
    stop: async () => void (await lnd.kill()),
  };
}

async function rejectOnExit({ exited }: LndNode, state: WalletState): Promise<never> {
  const { code, message = "" } = await exited;
  throw new Error(`the node ended with exit code ${code} before it was in ${state}: ${message}`);
}

const parsePort = ([address = ""]: readonly string[]) => Number(address.split(":").at(-1));
