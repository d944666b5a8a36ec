import assert from "node:assert/strict";
import { once } from "node:events";
import { type ClientHttp2Session, connect } from "node:http2";
import { test } from "node:test";
import { etcd } from "@leaderlab/proto";
import { createGrpcListener } from "./grpc/grpc-listener.ts";
import { frameMessage } from "./grpc/message-reader.ts";
import { startPortMux } from "./port-mux.ts";
import { type Call, implement } from "./routing/handler.ts";
import { createRouter } from "./routing/router.ts";
import { RpcError } from "./routing/status.ts";

const kv = implement(etcd.kv, { Range: () => ({}) });
const maintenance = implement(etcd.maintenance, {
  async *Snapshot() {
    yield {};
  },
});

function call(session: ClientHttp2Session, method: string, headers = {}) {
  const path = { ":method": "POST", ":path": `/etcdserverpb.${method}` };
  const stream = session.request(
    { ...path, "content-type": "application/grpc", ...headers },
    { endStream: false },
  );
  stream.on("error", () => {});
  return stream;
}

test("a large message is taken only from a client whose call the guards let pass", async () => {
  const asked: string[] = [];
  const guard = async (incoming: Call) => {
    asked.push(incoming.method.name);
    await new Promise(setImmediate);
    if (incoming.metadata("macaroon").length === 0)
      throw new RpcError("UNKNOWN", "expected 1 macaroon");
  };
  const router = createRouter({
    implementations: [kv, maintenance],
    guards: [guard],
    onFault: assert.ifError,
  });
  const gated = createGrpcListener(router, { maxUngatedBytes: 65_536 });
  const port = await startPortMux({ host: "127.0.0.1", grpc: gated.accept });
  const session = connect(`http://${port.address}`);
  const head = Buffer.from([0, 0, 0x20, 0, 0]);
  const part = Buffer.alloc(100_000);
  for (const path of ["KV/Range", "Maintenance/Snapshot"]) {
    // The rest of its 2 MB never comes, and need not.
    const stream = call(session, path);
    stream.write(Buffer.concat([head, part]));
    const [trailers] = await once(stream, "response");
    assert.equal(trailers["grpc-message"], "expected 1 macaroon");
  }
  const stream = call(session, "KV/Range", { macaroon: "00" });
  const value = Buffer.alloc(1_500_000);
  stream.end(frameMessage(etcd.kv.methods.Range.encodeRequest({ key: value }), false));
  stream.resume();
  const [trailers] = await once(stream, "trailers");
  assert.equal(trailers["grpc-status"], "0");
  assert.deepEqual(asked, ["Range", "Snapshot", "Range"], "each call is judged once");
  session.destroy();
  await port.stop();
});
