import { readFileSync } from "node:fs";
import type { GrpcAnswer, GrpcRequest } from "./grpc-server.ts";

/** One recorded call, with its requests and responses in base64. */
export interface RecordedCall {
  readonly method: string;
  readonly requests: readonly string[];
  readonly responses: readonly string[];
}

/**
 * Returns recorded traffic between a real client and a real etcd. Names starting with "lnd:" come
 * from lnd 0.21 with etcd's Go client 3.5.12, and those starting with "go:" from
 * clientv3/concurrency 3.6.16. Watches that Go multiplexes on one stream are stored separately,
 * without their cancel requests.
 */
function recordedTraffic(name: string): readonly RecordedCall[] {
  const file = new URL("./recorded-traffic.json", import.meta.url);
  const recordings = JSON.parse(readFileSync(file, "utf8")) as { [name: string]: RecordedCall[] };
  const found = recordings[name];
  if (found === undefined) throw new Error(`no recording is named ${name}`);
  return found;
}

/**
 * Replays each recorded response once. `unexpected` collects the requests that are not in the
 * recording.
 */
export class Replay {
  readonly unexpected: string[] = [];
  readonly #remaining: RecordedCall[];

  constructor(name: string) {
    this.#remaining = [...recordedTraffic(name)];
  }

  /** Recorded calls that have not been made yet. */
  get left(): readonly string[] {
    return this.#remaining.map((call) => `${call.method} ${call.requests}`);
  }

  readonly answer = ({ method, body }: GrpcRequest): GrpcAnswer => {
    const sent = body.toString("base64");
    const index = this.#remaining.findIndex(
      (call) => call.method === method && call.requests[0] === sent,
    );
    const [call] = index < 0 ? [] : this.#remaining.splice(index, 1);
    if (call === undefined) {
      this.unexpected.push(`${method} ${sent}`);
      return { status: 2, text: "never recorded" };
    }
    const messages = call.responses.map((response) => Buffer.from(response, "base64"));
    const isStream = method === "Watch/Watch" || method === "Lease/LeaseKeepAlive";
    return isStream ? { messages } : { messages, status: 0 };
  };
}
