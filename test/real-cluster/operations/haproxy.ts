import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { TestProcess } from "../../harness/child-process.ts";
import { freePort } from "../../harness/free-port.ts";
import { leaderlab } from "../../harness/leaderlab.ts";
import { parts } from "../../harness/required-part.ts";
import type { Host } from "./host.ts";

/** A real HAProxy with the file from `leaderlab generate haproxy`. */
export class Haproxy implements AsyncDisposable {
  readonly grpcPort: number;
  readonly restPort: number;
  readonly #file: string;
  #process: TestProcess | undefined;

  private constructor(folder: string, grpcPort: number, restPort: number) {
    this.#file = join(folder, "haproxy.cfg");
    this.grpcPort = grpcPort;
    this.restPort = restPort;
  }

  static async create(folder: string): Promise<Haproxy> {
    return new Haproxy(folder, await freePort(), await freePort());
  }

  /** Starts or restarts it in front of `hosts`. With `caFile`, its checks verify their certificate. */
  async restart(hosts: readonly Host[], caFile?: string): Promise<void> {
    const flags = [`--listen=127.0.0.1:${this.grpcPort}:${this.restPort}:${await freePort()}`];
    for (const host of hosts) flags.push(`--node=${await host.toNodeFlag()}`);
    const generate = leaderlab(["generate", "haproxy", ...flags]);
    assert.equal((await generate.ended).code, 0, generate.output);
    const verify = caFile ? `verify required ca-file ${caFile}` : "verify none";
    writeFileSync(this.#file, `${generate.output.replaceAll("verify none", verify)}\n`);
    await this.#process?.kill();
    this.#process = new TestProcess([parts.haproxy.program, "-db", "-f", this.#file]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#process?.kill();
  }
}
