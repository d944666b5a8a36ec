import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { join } from "node:path";
import { runToEnd } from "../../harness/child-process.ts";
import { programs } from "../programs.ts";
import { waitFor } from "../wait-for.ts";
import { readBlock, tryBlock } from "./guide.ts";
import type { Haproxy } from "./haproxy.ts";
import type { Host } from "./host.ts";

/** Clients of the proxy, and the guide's alerts. They all trust only `tls.cert` in `folder`. */
export class Clients {
  readonly certFile: string;
  readonly #folder: string;
  readonly #proxy: Haproxy;

  constructor(folder: string, proxy: Haproxy, host: Host) {
    this.certFile = join(folder, "tls.cert");
    this.#folder = folder;
    this.#proxy = proxy;
    this.trust(join(host.lndDir, "tls.cert"));
    const macaroon = join(host.lndDir, "data/chain/bitcoin/regtest/readonly.macaroon");
    writeFileSync(join(folder, "readonly.macaroon"), readFileSync(macaroon));
  }

  trust(file: string): void {
    writeFileSync(this.certFile, readFileSync(file));
  }

  /** Returns whether each client is served. curl runs the guide's GetInfo alert. */
  async call(): Promise<{ curl: boolean; go: boolean; node: boolean }> {
    const { grpcPort, restPort } = this.#proxy;
    const cwd = this.#folder;
    const alert = readBlock("operations", "/v1/getinfo", {
      "lnd.example.com:8080": `localhost:${restPort}`,
    });
    const flags = [`--rpcserver=localhost:${grpcPort}`, "--tlscertpath=tls.cert"];
    const lncli = [programs.lncli, ...flags, "--macaroonpath=readonly.macaroon", "getinfo"];
    const options = { ca: readFileSync(this.certFile), agent: false };
    return {
      curl: await tryBlock(alert, { cwd }),
      go: (await runToEnd(["timeout", "20", ...lncli], { cwd })).code === 0,
      node: await new Promise((resolve) => {
        get(`https://127.0.0.1:${restPort}/v1/state`, options, (response) => {
          resolve(response.resume().statusCode === 200);
        }).on("error", () => resolve(false));
      }),
    };
  }

  /** Waits until every client is served. The proxy needs a few seconds after a start or a failover. */
  async awaitServed(): Promise<void> {
    const areServed = async () => Object.values(await this.call()).every(Boolean);
    await waitFor("every client", areServed, 60_000).catch(async () =>
      assert.fail(`Not every client is served: ${JSON.stringify(await this.call())}`),
    );
  }

  /** Returns the names of the hosts for which the guide's alert for the certificate fires. */
  async listAlerts(hosts: readonly Host[]): Promise<string[]> {
    const names = [];
    for (const { name, restPort } of hosts) {
      const alert = readBlock("operations", "s_client", {
        "10.0.0.1:8080": `127.0.0.1:${restPort}`,
      });
      if (!(await tryBlock(alert, { cwd: this.#folder }))) names.push(name);
    }
    return names;
  }
}
