import type { Ledger } from "@leaderlab/ledger";
import { LabNetwork } from "../lab-network.ts";
import { invalidArgument, maxSatoshis, requireInteger, requireString } from "./arguments.ts";
import type { Counterparty } from "./counterparty.ts";
import { CounterpartyError } from "./errors.ts";
import { type NodeDirectory, readMacaroon } from "./node-directory.ts";

/** The highest fee rate that can be set, in sat/vbyte. */
const maxFeeRate = 10_000;

/** Implements the counterparty's operations on the chain. `signal` cancels their waits. */
export function createChainOperations(
  directory: NodeDirectory,
  signal: AbortSignal,
): Pick<Counterparty, "mine" | "fund" | "setFeeRate"> {
  const requireLedger = (): Ledger => {
    const { lightning, chainHint } = directory.deps;
    if (lightning.ledger !== undefined) return lightning.ledger;
    throw new CounterpartyError("conflict", `this lab has no chain; ${chainHint}`);
  };
  const requireNetwork = () =>
    directory.deps.chain ??
    new LabNetwork(requireLedger(), () =>
      directory.deps.nodes().map((node) => ({
        name: node.name,
        macaroon: readMacaroon(node),
        connect: () => node.connect(),
      })),
    );
  return {
    async mine(blocks = 1, { address } = {}) {
      if (!Number.isSafeInteger(blocks)) throw invalidArgument("blocks", blocks, "a whole number");
      if (address !== undefined) requireString("address", address);
      return requireNetwork().mineInTurns(blocks, address);
    },
    async fund(to, satoshis, { confirmed = true } = {}) {
      const node = directory.find(requireString("to", to));
      requireInteger("satoshis", satoshis, 1, maxSatoshis);
      if (typeof confirmed !== "boolean")
        throw invalidArgument("confirmed", confirmed, "true or false");
      const network = requireNetwork();
      if (node !== undefined) await directory.requireServing(node, signal);
      return { txid: await network.fund(node?.name ?? to, satoshis, { confirmed }) };
    },
    async setFeeRate(satPerVbyte) {
      requireNetwork().setFeeRate(requireInteger("satPerVbyte", satPerVbyte, 1, maxFeeRate));
      return { satPerVbyte };
    },
  };
}
