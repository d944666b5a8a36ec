import assert from "node:assert/strict";
import { test } from "node:test";
import * as etcd from "@leaderlab/proto/etcd";
import { startEtcdProcess, targetName } from "../harness/etcd-target.ts";
import { callHeaders, callMessage, FrameClient } from "../harness/frame-client.ts";
import { freePort } from "../harness/free-port.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const { Put, Txn, DeleteRange } = etcd.kv.methods;
const { LeaseGrant, LeaseRevoke } = etcd.lease.methods;
const { Watch } = etcd.watch.methods;
const key = Buffer.from("key");
const lease = { ID: "7", TTL: "1000" };
/**
 * In a real etcd the watch almost always starts first, so it needs retries. In ours it always does.
 */
const tries = targetName === "ours" ? 1 : 10;

type Call = readonly [path: string, request: Buffer];
const put = (value: string, ID = "0"): Call => [
  Put.path,
  Put.encodeRequest({ key, value: Buffer.from(value), lease: ID }),
];
const revoke: Call = [LeaseRevoke.path, LeaseRevoke.encodeRequest(lease)];
const success = [{ request_put: { key, value: Buffer.from("t") } }];

/** Writes to a key that has a lease, with the events that a watch reports. */
const writes: readonly (readonly [string, readonly Call[], readonly string[]])[] = [
  ["a put", [put("a")], ["PUT a"]],
  ["several puts", [put("a"), put("b"), put("c")], ["PUT a", "PUT b", "PUT c"]],
  ["a transaction", [[Txn.path, Txn.encodeRequest({ success })]], ["PUT t"]],
  ["a delete", [[DeleteRange.path, DeleteRange.encodeRequest({ key })]], ["DELETE "]],
  ["the end of a lease", [revoke], ["DELETE "]],
];

/** The positions of the watch creation relative to the writes in the same packet. */
const places = ["after them", "on a stream that begins before them", "on an open stream"] as const;

/** Sends writes and the creation of a watch in one packet, and returns the events that the watch reports. */
async function eventsOf(
  url: string,
  place: (typeof places)[number],
  given: readonly Call[],
): Promise<readonly string[]> {
  const client = await FrameClient.open(url);
  let stream = -1;
  const begin = (path: string) => {
    stream += 2;
    return callHeaders(stream, path);
  };
  const whole = ([path, request]: Call) =>
    Buffer.concat([begin(path), callMessage(stream, request, true)]);
  const call = async (one: Call) => {
    client.send(whole(one));
    await client.ended(stream);
  };
  let watch = 1;
  const beginWatch = () => {
    const headers = begin(Watch.path);
    watch = stream;
    return headers;
  };
  if (place === "on an open stream") client.send(beginWatch());
  await call([LeaseGrant.path, LeaseGrant.encodeRequest(lease)]);
  await call(put("first", lease.ID));
  const packet = [
    ...(place === "on a stream that begins before them" ? [beginWatch()] : []),
    ...given.map(whole),
    ...(place === "after them" ? [beginWatch()] : []),
  ];
  const create = Watch.encodeRequest({ create_request: { key } });
  client.send(...packet, callMessage(watch, create, false));
  await client.until((frame) => frame.stream === watch && frame.payload.length > 0);
  await client.ended(watch === stream ? stream - 2 : stream);
  await call(put("last"));
  const events = () =>
    client
      .messages(watch, Watch.decodeResponse)
      .flatMap((response) => response.events)
      .map(({ type, kv }) => `${type} ${kv?.value}`);
  await client.until(() => events().at(-1) === "PUT last");
  await call(revoke);
  client.close();
  return events().slice(0, -1);
}

for (const scheme of ["http", "https"]) {
  test(`a watch reports writes from the packet that creates it, over ${scheme}, on ${targetName}`, {
    timeout: 60_000,
  }, async (t) => {
    using folder = temporaryFolder();
    const url = `${scheme}://127.0.0.1:${await freePort()}`;
    const flags = [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`];
    if (scheme === "https") flags.push("--auto-tls");
    await using _ = await startEtcdProcess(flags, { cwd: folder.path, signal: t.signal });
    for (const place of places) {
      for (const [what, calls, expected] of writes) {
        await t.test(`${what}, and a watch ${place}`, async () => {
          let events = await eventsOf(url, place, calls);
          for (let more = tries - 1; more > 0 && events.length < expected.length; more -= 1) {
            events = await eventsOf(url, place, calls);
          }
          // A real etcd may reorder writes that arrive in one packet.
          assert.deepEqual(events.toSorted(), expected);
        });
      }
    }
  });
}
