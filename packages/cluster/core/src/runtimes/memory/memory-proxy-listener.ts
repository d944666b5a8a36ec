import type { Backend, LeaderTracker } from "@leaderlab/leader-proxy";
import type { ConnectionEnd, NetworkHost } from "./memory-connection.ts";
import type { MemoryNetwork } from "./memory-network.ts";

export interface MemoryProxyListenerOptions {
  readonly network: MemoryNetwork;
  /** The proxy's host. */
  readonly host: NetworkHost;
  readonly address: string;
  readonly tracker: LeaderTracker;
  readonly dialTimeoutMs: number;
}

/** Limits the messages buffered before forwarding starts. Real clients send far fewer. */
const maxBufferedMessages = 1000;

/**
 * The in-memory equivalent of the proxy's listener. A client is forwarded once the connection to
 * the leader is open and the leader has confirmed its state. All connections are closed when the
 * leader changes.
 */
export class MemoryProxyListener {
  readonly #connections = new Set<ProxiedConnection>();
  readonly #stopListening: () => void;
  readonly #unsubscribe: () => void;

  constructor(options: MemoryProxyListenerOptions) {
    const { network, host, address, tracker } = options;
    this.#stopListening = network.listen(address, host, (client) => {
      const connection: ProxiedConnection = new ProxiedConnection(client, options, () =>
        this.#connections.delete(connection),
      );
      this.#connections.add(connection);
      void connection.run();
    });
    this.#unsubscribe = tracker.onChange(() => this.#closeAll());
  }

  stop(): void {
    this.#unsubscribe();
    this.#stopListening();
    this.#closeAll();
  }

  #closeAll(): void {
    for (const connection of [...this.#connections]) connection.close();
  }
}

/** One client's connection to the leader. */
class ProxiedConnection {
  readonly #client: ConnectionEnd;
  readonly #options: MemoryProxyListenerOptions;
  readonly #onClosed: () => void;
  /** Messages that the client sent before forwarding started. */
  #bufferedMessages: object[] = [];
  #leader: ConnectionEnd | undefined;
  #isClosed = false;

  constructor(client: ConnectionEnd, options: MemoryProxyListenerOptions, onClosed: () => void) {
    this.#client = client;
    this.#options = options;
    this.#onClosed = onClosed;
    client.onClose = () => this.close();
    client.onMessage = (message) => {
      this.#bufferedMessages.push(message);
      if (this.#bufferedMessages.length > maxBufferedMessages) this.close();
    };
  }

  async run(): Promise<void> {
    const { tracker } = this.#options;
    const { leader: backend } = tracker;
    const leader = backend && (await this.#dial(backend));
    if (leader === undefined) {
      this.close();
      return;
    }
    this.#leader = leader;
    leader.onClose = () => this.close();
    const isConfirmed = backend !== undefined && (await tracker.confirm(backend));
    if (!isConfirmed || this.#isClosed) this.close();
    else this.#forward(leader);
  }

  close(): void {
    this.#leader?.close();
    this.#client.close();
    this.#bufferedMessages = [];
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#onClosed();
  }

  #forward(leader: ConnectionEnd): void {
    leader.onMessage = (message) => this.#client.send(message);
    this.#client.onMessage = (message) => leader.send(message);
    for (const message of this.#bufferedMessages.splice(0)) leader.send(message);
  }

  #dial({ grpcAddress }: Backend): Promise<ConnectionEnd | undefined> {
    const { network, host, dialTimeoutMs } = this.#options;
    return new Promise((resolve) => {
      const cancelDial = network.dial(host, grpcAddress, {
        onOpen: (endpoint) => {
          timeout.cancel();
          resolve(endpoint);
        },
        onRefused: () => {
          timeout.cancel();
          resolve(undefined);
        },
      });
      const timeout = host.clock.setTimer(dialTimeoutMs, () => {
        cancelDial();
        resolve(undefined);
      });
    });
  }
}
