import type { Ledger } from "@leaderlab/ledger";
import { LabNetwork } from "../lab-network.ts";
import {
  invalidArgument,
  maxSatoshis,
  requireInteger,
  requireOneOf,
  requireString,
} from "./arguments.ts";
import type { Counterparty } from "./counterparty.ts";
import { CounterpartyError } from "./errors.ts";
import { type NodeDirectory, readMacaroon } from "./node-directory.ts";

/** The highest fee rate that can be set, in sat/vbyte. */
const maxFeeRate = 10_000;
/** The most items that `outputs` and `exclude` may have. */
const maxListLength = 1000;

/** Implements the counterparty's operations on the chain. `signal` cancels their waits. */
export function createChainOperations(
  directory: NodeDirectory,
  signal: AbortSignal,
): Pick<Counterparty, "mine" | "fund" | "replaceTransaction" | "reorg" | "setFeeRate"> {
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
    async mine(blocks = 1, { address, exclude = [] } = {}) {
      if (!Number.isInteger(blocks)) throw invalidArgument("blocks", blocks, "a whole number");
      if (address !== undefined) requireString("address", address);
      const txids = readList("exclude", exclude, readTxid);
      return requireNetwork().mineInTurns(blocks, address, txids);
    },
    async fund(to, satoshis, { confirmed = true, outputs = [] } = {}) {
      const node = directory.find(requireString("to", to));
      const others = readList("outputs", outputs, readOutput);
      requireInteger("satoshis", satoshis, 1, maxSatoshis);
      if (typeof confirmed !== "boolean")
        throw invalidArgument("confirmed", confirmed, "true or false");
      const network = requireNetwork();
      for (const payee of new Set([node, ...others.map((other) => directory.find(other.to))]))
        if (payee !== undefined) await directory.requireServing(payee, signal);
      const named = others.map((other) => ({
        ...other,
        to: directory.find(other.to)?.name ?? other.to,
      }));
      return {
        txid: await network.fund(node?.name ?? to, satoshis, { confirmed, outputs: named }),
      };
    },
    async replaceTransaction(txid, how = "bump") {
      const original = readTxid("txid", txid);
      requireOneOf("how", how, ["bump", "redirect"]);
      return { txid: await requireNetwork().replaceTransaction(original, how) };
    },
    async reorg(depth = 1, outcome = "reconfirm") {
      if (!Number.isInteger(depth)) throw invalidArgument("depth", depth, "a whole number");
      requireOneOf("outcome", outcome, ["reconfirm", "unconfirm", "drop"]);
      return requireNetwork().reorg(depth, outcome);
    },
    async setFeeRate(satPerVbyte) {
      requireNetwork().setFeeRate(requireInteger("satPerVbyte", satPerVbyte, 1, maxFeeRate));
      return { satPerVbyte };
    },
  };
}

function readList<T>(name: string, value: unknown, read: (name: string, item: unknown) => T): T[] {
  if (!Array.isArray(value) || value.length > maxListLength)
    throw invalidArgument(name, value, `a list of at most ${maxListLength} items`);
  return Array.from(value, (item, index) => read(`${name}[${index}]`, item));
}

function readTxid(name: string, value: unknown): string {
  if (typeof value === "string" && /^[\da-f]{64}$/i.test(value)) return value.toLowerCase();
  throw invalidArgument(name, value, "a txid of 64 hex digits");
}

function readOutput(name: string, value: unknown) {
  const { to, satoshis } = Object(value);
  return {
    to: requireString(`${name}.to`, to),
    satoshis: requireInteger(`${name}.satoshis`, satoshis, 1, maxSatoshis),
  };
}
