import assert from "node:assert/strict";
import { copyFileSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { RealLnd, type RealLndOptions } from "../real-lnd.ts";

/** A node that keeps its ports when it restarts, so that a proxy can route to it. */
export class Host extends RealLnd {
  /** The folder with its `tls.cert` and `tls.key`. */
  readonly lndDir: string;
  /** Its login to Postgres. */
  readonly login: string;
  #addressFlags: string[] | undefined;

  constructor(options: RealLndOptions) {
    super(options);
    this.lndDir = join(options.folder, options.name);
    this.login = options.name.replace("-", "_");
    mkdirSync(this.lndDir);
  }

  /** Returns the flags with its folder and its ports, which it chooses at the first call. */
  override async listFlags(name = this.name): Promise<string[]> {
    this.#addressFlags ??= await super.listFlags(name);
    return this.#addressFlags;
  }

  /** Returns the value of `--node` for `leaderlab generate`. */
  async toNodeFlag(): Promise<string> {
    const grpc = /--rpclisten=(\S+)/.exec((await this.listFlags()).join(" "))?.[1] ?? assert.fail();
    return `${this.name}=${grpc}:${this.restPort}:${this.address.split(":")[1]}`;
  }

  copyCertificateFrom(other: Host): void {
    for (const file of ["tls.cert", "tls.key"])
      copyFileSync(join(other.lndDir, file), join(this.lndDir, file));
  }

  /** Does what `systemctl restart` does, and waits until the watchdog follows the new key. */
  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }
}
