import type { CallRecorder, LabCall, LndConfig, LndHistory } from "@leaderlab/lnd-sim";

/** The members that a cluster's node has in common with the node that `startLnd` returns. */
export abstract class ConnectableNode {
  abstract readonly restAddress: string;
  abstract readonly tlsCertPath: string;
  abstract readonly adminMacaroon: string;
  protected abstract readonly config: LndConfig;
  protected abstract readonly recorder: CallRecorder;
  protected abstract readFile(path: string): Buffer;

  /** The REST URL, `https://HOST:PORT`. */
  get restUrl(): string {
    return `https://${this.restAddress}`;
  }

  get certPath(): string {
    return this.tlsCertPath;
  }

  /** The TLS certificate in PEM format. Throws ENOENT if the node has never been started. */
  get cert(): string {
    return this.readFile(this.tlsCertPath).toString();
  }

  /** The admin macaroon in hex. Throws ENOENT until the node has been the leader once. */
  get macaroon(): string {
    return this.adminMacaroon;
  }

  /** The requests and responses of clients, across restarts, with secrets redacted. */
  get history(): LndHistory {
    return this.recorder.history;
  }

  /** The latest calls of clients as plain JSON. See `Counterparty.calls`. */
  get calls(): readonly LabCall[] {
    return this.recorder.calls;
  }

  /** The Bitcoin network, such as `regtest`. */
  get network(): LndConfig["network"] {
    return this.config.network;
  }

  /** The lnd version that the node simulates, such as `0.20` or `master`. */
  get version(): string {
    return this.config.release?.api ?? "master";
  }
}
