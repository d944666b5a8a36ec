import {
  CallErrors,
  type CreateCallHook,
  type LndConfig,
  type OverrideChanges,
  type OverrideSettings,
} from "@leaderlab/lnd-node";
import type { LndRelease } from "@leaderlab/lnd-node/release";
import type { CallLogSnapshot, CallRecorder, LabCall, LndHistory } from "@leaderlab/lnd-sim";
import { toGrpcHost } from "@leaderlab/rpc";

/** The part of a node that tells a client how to connect, and what it has called. */
export abstract class ConnectableNode {
  abstract readonly name: string;
  /** @internal */
  abstract readonly rpcAddress: string;
  abstract readonly overrides: OverrideSettings;
  abstract override(changes: OverrideChanges): void;
  abstract readonly restAddress: string;
  protected abstract readonly config: LndConfig;
  protected abstract readonly recorder: CallRecorder;
  protected abstract readFile(path: string): Buffer;
  /** @internal Hooks into the app's new calls to this node, across its restarts. */
  createCallHook: CreateCallHook | undefined;
  /** @internal The errors that faults inject into the app's calls. */
  readonly callErrors = new CallErrors();
  /** The admin macaroon of the last process that served. A stateless node has it in no file. */
  protected lastMacaroon: Buffer | undefined;

  /** @internal Forgets the macaroon of the last process, because it may no longer be valid. */
  forgetMacaroon(): void {
    this.lastMacaroon = undefined;
  }

  /** @internal The overrides that the node's flags set. */
  get configuredOverrides(): OverrideSettings {
    return this.config.knobs;
  }

  /** Lets a held node continue. */
  release(): void {
    this.override({ holdIn: null });
  }

  /** The gRPC address, such as `localhost:10009`. */
  get grpcHost(): string {
    return toGrpcHost(this.rpcAddress);
  }

  /** The REST URL, `https://HOST:PORT`, or `http://HOST:PORT` with `--no-rest-tls`. */
  get restUrl(): string {
    return `${this.config.rest.isTls ? "https" : "http"}://${this.restAddress}`;
  }

  get certPath(): string {
    return this.config.tls.certPath;
  }

  get macaroonPath(): string {
    return this.config.macaroons.paths.admin;
  }

  /** The TLS certificate in PEM format. Throws an error with the code ENOENT if the node has never been started. */
  get cert(): string {
    return this.#readCredential(
      this.certPath,
      "has no TLS certificate yet, because it has never run. Start it first",
    ).toString();
  }

  /**
   * The admin macaroon in hex, or an empty string with `--no-macaroons`. Throws an error with the code
   * ENOENT until the node has been the leader once. A stateless node has one, but no file.
   */
  get macaroon(): string {
    if (!this.config.macaroons.isEnabled) return "";
    const problem = this.config.cluster.enableLeaderElection
      ? "has no admin macaroon yet: lnd writes it only once it leads and has unlocked its wallet. Use the leader's macaroon, which every node accepts, or wait until this node serves"
      : "has no admin macaroon yet: lnd writes it once its wallet is unlocked. Create or unlock the wallet, and wait until the node serves";
    return this.#readCredential(this.macaroonPath, problem, this.lastMacaroon).toString("hex");
  }

  /** The requests and responses of clients, across restarts, with secrets redacted. */
  get history(): LndHistory {
    return this.recorder.history;
  }

  /** The latest calls of clients as plain JSON. See `Counterparty.calls`. */
  get calls(): readonly LabCall[] {
    return this.recorder.calls;
  }

  /** @internal Copies the latest calls for a trace. */
  snapshotCalls(): CallLogSnapshot {
    return this.recorder.snapshotCalls();
  }

  /** The Bitcoin network, such as `regtest`. */
  get network(): LndConfig["network"] {
    return this.config.network;
  }

  /** The lnd version that the node simulates, such as `0.20.8`. */
  get version(): string {
    return this.lndRelease.version;
  }

  /** @internal The lnd release of the node's next start. */
  get lndRelease(): LndRelease {
    return this.config.release;
  }

  /** @internal How many blocks before its expiry the node cancels a held payment. */
  get holdExpiryDelta(): number {
    return this.config.holdExpiryDelta;
  }

  /** Reads a file that lnd writes. Without it or a fallback, the error says why and keeps the code ENOENT. */
  #readCredential(path: string, problem: string, fallback?: Buffer): Buffer {
    try {
      return this.readFile(path);
    } catch (cause) {
      const { code } = cause as { readonly code?: string };
      if (code !== "ENOENT") throw cause;
      if (fallback !== undefined) return fallback;
      throw Object.assign(new Error(`${this.name} ${problem}.`, { cause }), { code, path });
    }
  }
}
