import type { Duplex } from "node:stream";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import type { NodeName } from "./values.ts";

/** The result of a run of bitcoin-cli. */
export interface CliResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A new bitcoind at height 0, without a wallet or a peer. It accepts the credentials `lab:lab`. */
export interface StoryBitcoind {
  readonly url: string;
  /** The folder in which `regtest/.cookie` is. */
  readonly dataDir: string;
  /** Runs bitcoin-cli with the server's port, and without credentials. */
  runCli(args: readonly string[]): Promise<CliResult>;
}

/** Decides what the mempool and the blocks contain. Transactions are in hex. */
export interface StoryMiner {
  readTransaction(txid: string): Promise<string>;
  /** Adds a transaction to the mempool, in place of its conflicts. */
  broadcast(transaction: string): Promise<void>;
  /** Replaces the last `depth` blocks by more than `depth` others, which have exactly these transactions. */
  mineBranch(depth: number, blocks: readonly (readonly string[])[]): Promise<void>;
}

/** Three new nodes on a chain that is no higher than the story's start, simulated or real. */
export interface StoryNetwork extends AsyncDisposable {
  /** Opens a connection to a node's REST port. */
  connect(node: NodeName): Duplex;
  /** Makes a unary or server-streaming gRPC call. Iteration throws an `RpcError` if it fails. */
  grpc(
    node: NodeName,
    method: MethodDefinition<MethodTypes>,
    request: object,
  ): AsyncIterable<unknown>;
  /** Returns the admin macaroon in hex. */
  macaroon(node: NodeName): string;
  /** Returns the address at which a node accepts peers. */
  peerAddress(node: NodeName): string;
  /** An address at which nothing listens. */
  readonly closedAddress: string;
  /** The chain backend, in the stories that call it. */
  readonly bitcoind?: StoryBitcoind;
  /** Undefined on a real bitcoind. */
  readonly miner?: StoryMiner;
  mine(blocks: number): Promise<void>;
  /** Pays an address, mines one block and resolves with the txid. */
  fund(address: string, satoshis: number): Promise<string>;
  /** Shuts a node down. */
  stop(node: NodeName): Promise<void>;
  /** Starts a stopped node, and resolves once it is active. */
  start(node: NodeName): Promise<void>;
  /** Lets time pass. A simulated network advances its virtual clock instead of sleeping. */
  wait(ms: number): Promise<void>;
}
