import assert from "node:assert/strict";
import { test } from "node:test";
import * as etcd from "@leaderlab/proto/etcd";
import { flags, frameOf, frameTypes } from "@leaderlab/rpc/http2";
import { etcdVersion } from "../harness/default-etcd.ts";
import { startEtcdProcess, targetName } from "../harness/etcd-target.ts";
import { callHeaders, callMessage, FrameClient } from "../harness/frame-client.ts";
import { freePort } from "../harness/free-port.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const { LeaseGrant, LeaseKeepAlive } = etcd.lease.methods;
const lease = { ID: "7", TTL: "1000" };
const version = etcdVersion();
const skip = version === "3.6" ? false : `etcd ${version} cuts connections without TLS`;

/** The GOAWAY frames that a client receives, each with its last stream ID and its reason. */
const goAways = {
  http: [
    [0x7fff_ffff, "graceful_stop"],
    [3, "graceful_stop"],
  ],
  https: [[3, ""]],
} as const;

for (const scheme of ["http", "https"] as const) {
  test(`SIGTERM sends GOAWAY and lets open calls continue, over ${scheme}, on ${targetName}`, {
    skip: skip || (process.platform === "win32" && "Windows has no SIGTERM"),
    timeout: 60_000,
  }, async (t) => {
    using folder = temporaryFolder();
    const url = `${scheme}://127.0.0.1:${await freePort()}`;
    const args = [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`];
    if (scheme === "https") args.push("--auto-tls");
    await using process = await startEtcdProcess(args, { cwd: folder.path, signal: t.signal });
    const client = await FrameClient.open(url);
    const grant = LeaseGrant.encodeRequest(lease);
    client.send(callHeaders(1, LeaseGrant.path), callMessage(1, grant, true));
    await client.ended(1);
    const keepAlive = callMessage(3, LeaseKeepAlive.encodeRequest(lease), false);
    const answers = () => client.messages(3, LeaseKeepAlive.decodeResponse).length;
    client.send(callHeaders(3, LeaseKeepAlive.path), keepAlive);
    await client.until(() => answers() === 1);

    const ended = process.kill("SIGTERM");
    const received = () =>
      client.frames
        .filter(({ type }) => type === frameTypes.goAway)
        .map(({ payload }) => [payload.readUInt32BE(0), payload.subarray(8).toString()]);
    await client.until(() => received().length === goAways[scheme].length);
    assert.deepEqual(received(), goAways[scheme]);
    client.send(keepAlive);
    await client.until(() => answers() === 2);
    client.send(
      frameOf({ type: frameTypes.data, flag: flags.endStream, stream: 3 }, Buffer.alloc(0)),
    );
    await client.ended(3);
    await client.closed;
    assert.deepEqual(await ended, { code: null, signal: "SIGTERM" });
  });
}
