import { once } from "node:events";
import { createServer, type Server, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { HostedCluster } from "./hosted-cluster.ts";
import { readMemberFlags } from "./member-flags.ts";

/** Runs cluster members in this process, on behalf of stub processes (member-process.mjs). */
export class MemberHost implements AsyncDisposable {
  readonly #server: Server;
  /** The clusters, keyed by --initial-cluster. */
  readonly #clusters = new Map<string, HostedCluster>();

  private constructor() {
    this.#server = createServer({ allowHalfOpen: true }, (process) => void this.#serve(process));
  }

  static async listen(socketPath: string): Promise<MemberHost> {
    const host = new MemberHost();
    host.#server.listen(socketPath);
    await once(host.#server, "listening");
    return host;
  }

  /** Stops all clusters. */
  async closeClusters(): Promise<void> {
    const clusters = [...this.#clusters.values()];
    this.#clusters.clear();
    await Promise.all(clusters.map((cluster) => cluster.close()));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.close();
    await this.closeClusters();
  }

  /**
   * Serves one stub process. Its first line has the flags, and a second line requests a graceful
   * stop. If the socket closes without that line, the process was killed.
   */
  async #serve(process: Socket): Promise<void> {
    // Writes fail once the process has been killed.
    process.on("error", () => {});
    const lines = createInterface({ input: process })[Symbol.asyncIterator]();
    try {
      const { value = "" } = await lines.next();
      const flags = readMemberFlags(JSON.parse(value));
      const cluster = this.#clusters.get(flags.initialCluster) ?? new HostedCluster();
      this.#clusters.set(flags.initialCluster, cluster);
      await cluster.start(flags, process);
      const { done } = await lines.next();
      await cluster.end(flags, done ? "kill" : "stop");
      process.end();
    } catch (error) {
      process.end(`${error}\n`);
    }
  }
}
