import {
  type HostEnvironment,
  type KeyValueStore,
  type LndConfig,
  type OpenPorts,
  type OpenPortsOptions,
  thisMachine,
} from "@leaderlab/lnd-node";
import type { LabEnvironment } from "../cluster-runtime.ts";
import { HostLinks, type HostLinksOptions } from "./host-links.ts";
import type { LabCertificate } from "./lab-certificate.ts";
import type { LinkedPostgres } from "./linked-postgres.ts";
import { LocalServer } from "./local-client.ts";
import type { PendingWork } from "./pending-work.ts";

export interface LinkedMachineOptions extends HostLinksOptions {
  readonly work: PendingWork;
  /** The certificate that the node shares with others. Default: it creates its own. */
  readonly certificate?: LabCertificate;
  /** Aborts when the cluster begins to stop. */
  readonly stopSignal: AbortSignal;
  /** Returns whether an address belongs to the lab's built-in etcd. */
  readonly isOwnEtcd: (address: string) => boolean;
  /** Opens the node's database instead of its own file. */
  readonly openDatabase?: (() => KeyValueStore) | undefined;
  /** The cluster's own Postgres. */
  readonly postgres?: LinkedPostgres | undefined;
  readonly labEnvironment?: LabEnvironment | undefined;
}

const cachedKeys = new Map<string, Promise<Buffer>>();
const maxCachedKeys = 8;

/** Derives each key once for all the labs of this process. Their passwords are no secrets. */
const deriveCachedKey: HostEnvironment["deriveKey"] = (...args) => {
  const name = JSON.stringify(args);
  const key = cachedKeys.get(name) ?? thisMachine.deriveKey(...args);
  if (cachedKeys.size >= maxCachedKeys) cachedKeys.clear();
  cachedKeys.set(name, key);
  return key;
};

/** The environment of a node in this process, whose connections all go through its host's links. */
export class LinkedMachine extends HostLinks {
  readonly environment: HostEnvironment;
  /** The running process, while its ports are open. */
  server: LocalServer | undefined;
  readonly #options: LinkedMachineOptions;

  constructor(options: LinkedMachineOptions) {
    super(options);
    this.#options = options;
    const { work, openDatabase, labEnvironment = {} } = options;
    const { startsQuickly } = labEnvironment;
    this.environment = {
      ...thisMachine,
      ...labEnvironment,
      trackReply: (peer, onSent) => this.trackReply(peer, onSent),
      openLocalStore: async (config, deps) =>
        openDatabase?.() ??
        this.findOwnPostgres(config)?.openStore(options.name, config, deps) ??
        thisMachine.openLocalStore(config, deps),
      deriveKey: (...secret) =>
        work.track((startsQuickly?.() ? deriveCachedKey : thisMachine.deriveKey)(...secret)),
      openPorts: (router, portOptions) => this.#openPorts(router, portOptions),
      connectEtcd: (config, endpoints, nodeClock, purpose) =>
        thisMachine.connectEtcd(
          config,
          endpoints.map((endpoint) => this.toRelayAddress(endpoint)),
          nodeClock,
          purpose,
        ),
    };
  }

  /** Returns the cluster's own Postgres, if the node's configuration names it. */
  findOwnPostgres({ db }: Pick<LndConfig, "db">): LinkedPostgres | undefined {
    const { postgres } = this.#options;
    return db.backend === "postgres" && db.postgres.dsn === postgres?.dsn ? postgres : undefined;
  }

  /** Reads the servers' addresses and the TLS host names from the node's configuration. */
  override configure(config: Pick<LndConfig, "db" | "cluster" | "tls">): void {
    this.#options.certificate?.setNode(this.#options.name, config.tls);
    this.findOwnPostgres(config)?.addLink(this.#options.name);
    super.configure(config);
  }

  async #openPorts(
    router: Parameters<HostEnvironment["openPorts"]>[0],
    options: OpenPortsOptions,
  ): Promise<OpenPorts> {
    await this.startEtcdRelay();
    const { rpc, rest } = options.config;
    const internalListener = { host: "127.0.0.1", port: 0, family: 4 } as const;
    const config = {
      ...options.config,
      rpc: { ...rpc, listeners: rpc.listeners.map(() => internalListener) },
      rest: { ...rest, listeners: rest.listeners.map(() => internalListener) },
    };
    const { certificate, clock, work } = this.#options;
    const { fixedRandom } = this.environment;
    const internalPorts = await thisMachine.openPorts(router, {
      ...options,
      config,
      ...(certificate && {
        createCertificate: (request) =>
          work.track(
            fixedRandom
              ? certificate.createFixed(request, fixedRandom)
              : certificate.create(request, clock.unixNow()),
          ),
      }),
    });
    const server = new LocalServer(router, options.clock);
    this.server = server;
    const stop = () => {
      this.server = undefined;
      server.close();
      return internalPorts.stop();
    };
    return this.expose(options.config, { ...internalPorts, stop });
  }
}
