import assert from "node:assert/strict";
import { test } from "node:test";
import { rest } from "../harness/lnd-peer.ts";
import { type ActiveNode, startActiveNode } from "../harness/lnd-process.ts";
import { type RecordedExchange, readExchanges, readSeed } from "./recorded-replies.ts";

/** Streams that stay open. */
const leftOut = /\/subscribe/;

test("every Lightning call matches the recording of lnd's master", async (t) => {
  // The recorded node was a test build, in which anchors are off by default.
  await using node = await startActiveNode({
    flags: ["--sim.version=0.21.8", "--protocol.no-anchors"],
  });
  const names = new Map<string, string>();
  for (const recorded of readExchanges("lnd-lightning-replies.txt")) {
    if (leftOut.test(recorded.path)) continue;
    await t.test(recorded.title.slice(0, 90), async () => {
      const { status, reply } = await ask(node, recorded, names);
      learnNames(recorded.reply, reply, names);
      assert.equal(
        anyIdentity(masked(reply.trimEnd())),
        anyIdentity(masked(asIn21(recorded.reply))),
      );
      assert.equal(status, recorded.status);
    });
  }
});

test("with the same seed, responses match lnd 0.21.1 byte for byte, except for random values and times", async (t) => {
  const words = readSeed("lnd-0.21-replies.txt");
  await using node = await startActiveNode({ words, flags: ["--sim.version=0.21.1"] });
  const names = new Map<string, string>();
  for (const recorded of readExchanges("lnd-0.21-replies.txt")) {
    if (leftOut.test(recorded.path)) continue;
    await t.test(recorded.title.slice(0, 110), async () => {
      const { status, reply } = await ask(node, recorded, names);
      learnNames(recorded.reply, reply, names);
      assert.equal(compact(masked(reply)), compact(masked(recorded.reply)));
      assert.equal(status, recorded.status);
    });
  }
});

/** Sends a recorded request, with our node's identifiers in place of the recorded ones. */
async function ask(
  node: ActiveNode,
  recorded: RecordedExchange,
  names: ReadonlyMap<string, string>,
): Promise<{ readonly status: number | undefined; readonly reply: string }> {
  const ours = (text: string) =>
    [...names].reduce((changed, [theirs, own]) => changed.replaceAll(theirs, own), text);
  const body = recorded.body === undefined ? {} : { rawBody: ours(recorded.body) };
  const { method, path } = recorded;
  const { macaroon } = node;
  const answer = await rest(node, ours(path), { method, macaroon, ...body });
  return { status: answer.status, reply: answer.body };
}

/**
 * Maps recorded payment requests and hashes, which are random, to ours for use in later requests.
 */
function learnNames(theirs: string, ours: string, names: Map<string, string>): void {
  for (const name of ["payment_request", "r_hash"]) {
    const pattern = new RegExp(`^\\{.*?"${name}":"([^"]+)"`);
    const [recorded, own] = [pattern.exec(theirs)?.[1], pattern.exec(ours)?.[1]];
    if (recorded === undefined || own === undefined) continue;
    names.set(recorded, own);
    if (name !== "r_hash") continue;
    const hex = (base64: string) => Buffer.from(base64, "base64").toString("hex");
    names.set(hex(recorded), hex(own));
  }
}

/** Removes what the recorded master had, but no release of 0.21 has. */
function asIn21(reply: string): string {
  return reply.replace(/ remotesigner| CHST(=\w+,)?/, "").replace('commit="', 'commit=vVERSION"');
}

/** Masks the values that depend on the wallet seed. */
function anyIdentity(reply: string): string {
  return reply
    .replace(/"(identity_pubkey|pub_key|destination)":"[0-9a-f]{66}"/g, '"$1":"#"')
    .replace(/"alias":"[0-9a-f]{20}"/g, '"alias":"#"')
    .replace(/"address":"(bcrt1[qp])[a-z0-9]+"/g, '"address":"$1#"')
    .replace(/"signature":"[a-z0-9]{104}"/g, '"signature":"#"');
}

/** Masks random values and timestamps. */
function masked(reply: string): string {
  return reply
    .replace(
      /"(creation_date|creation_time_ns|timestamp|best_header_timestamp)":"\d+"/g,
      '"$1":"#"',
    )
    .replace(/"last_update":\d+/g, '"last_update":"#"')
    .replace(/"multi_chan_backup":"[A-Za-z0-9+/]{60}"/g, '"multi_chan_backup":"#"')
    .replace(/"(payment_request|payment_addr|r_hash|payment_hash)":"[^"]+"/g, '"$1":"#"')
    .replace(/"r_preimage":"(?!AAEC)[^"]+"/g, '"r_preimage":"#"')
    .replace(/(0201036c6e64[0-9a-f]{4,6}030a10)[0-9a-f]{32}/g, "$1#")
    .replace(/(000006)20[0-9a-f]{64}"/g, '$1#"')
    .replace(/\d\.\d+\.\d+-beta/g, "VERSION");
}

/** Removes JSON whitespace, which protobuf varies between builds. */
function compact(json: string): string {
  return json
    .trim()
    .replaceAll("\u00a0", " ")
    .split("\n")
    .map((line) => JSON.stringify(JSON.parse(line)))
    .join("\n");
}
