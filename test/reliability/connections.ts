import { once } from "node:events";
import { type ClientHttp2Session, connect } from "node:http2";
import { etcd } from "@leaderlab/proto";
import { freePort } from "../harness/free-port.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { type ProcessSize, sizeOf } from "./soak.ts";

/** The result of holding many connections to one etcd. */
export interface ConnectionsResult {
  readonly connections: number;
  /** The number of connections that served a request while all were open. */
  readonly answered: number;
  readonly before: ProcessSize;
  readonly during: ProcessSize;
}

/** The number of connections to open concurrently. */
const batch = 100;

/** Opens the given number of connections to one etcd, then sends a request on each. */
export async function holdConnections(connections: number): Promise<ConnectionsResult> {
  const address = `http://127.0.0.1:${await freePort()}`;
  const urls = [`--listen-client-urls=${address}`, `--advertise-client-urls=${address}`];
  await using server = leaderlab(["etcd", ...urls]);
  await server.line(/ready to serve client requests/);
  const before = sizeOf(server.pid);
  const sessions: ClientHttp2Session[] = [];
  while (sessions.length < connections) {
    const some = Array.from({ length: batch }, () => connect(address));
    await Promise.all(some.map((session) => once(session, "connect")));
    sessions.push(...some);
  }
  let answered = 0;
  for (let at = 0; at < sessions.length; at += batch) {
    const replies = await Promise.all(sessions.slice(at, at + batch).map(read));
    answered += replies.filter((status) => status === "0").length;
  }
  const during = sizeOf(server.pid);
  for (const session of sessions) session.destroy();
  return { connections, answered, before, during };
}

/** Reads a key and returns the gRPC status code. */
async function read(session: ClientHttp2Session): Promise<unknown> {
  const message = etcd.kv.methods.Range.encodeRequest({ key: Buffer.from("a") });
  const head = Buffer.alloc(5);
  head.writeUInt32BE(message.length, 1);
  const stream = session.request({
    ":method": "POST",
    ":path": "/etcdserverpb.KV/Range",
    "content-type": "application/grpc",
    te: "trailers",
  });
  stream.resume();
  stream.end(Buffer.concat([head, message]));
  const [trailers] = await once(stream, "trailers");
  return trailers["grpc-status"];
}
