import { TestProcess } from "./child-process.ts";

/** An event reported by the peer. See test/interop/go/peer/main.go for names and fields. */
export interface GoEvent {
  readonly event: string;
  readonly lease?: string;
  readonly key?: string;
  readonly value?: string;
  readonly revision?: number;
  readonly error?: string;
}

export interface GoPeerOptions {
  /** The path of the binary from `buildGo("peer", folder)`. */
  readonly program: string;
  /** `host:port` */
  readonly etcd: string;
  /** The election name. */
  readonly name: string;
  /** The value that the peer campaigns with. */
  readonly id: string;
  readonly ttlSeconds: number;
  readonly signal: AbortSignal;
}

/** A Go program with a session, an election and locks from clientv3/concurrency. It runs one command per line. */
export class GoPeer implements AsyncDisposable {
  readonly process: TestProcess;

  constructor({ program, etcd, name, id, ttlSeconds, signal }: GoPeerOptions) {
    const args = ["-endpoints", etcd, "-prefix", name, "-id", id, "-ttl", String(ttlSeconds)];
    this.process = new TestProcess([program, ...args], { name: id, input: "open", signal });
  }

  /** Sends a command, such as `campaign` or `lock NAME`. */
  report(command: string): void {
    this.process.write(command);
  }

  /** Waits for the next event with this name. Throws if the peer reports an error first. */
  async next(name: string): Promise<GoEvent> {
    const line = await this.process.nextLine(new RegExp(`^\\{"event":"(${name}|error)"`));
    const event = JSON.parse(line) as GoEvent;
    if (event.event === "error" && name !== "error") throw new Error(`Go's peer: ${line}`);
    return event;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.process[Symbol.asyncDispose]();
  }
}
