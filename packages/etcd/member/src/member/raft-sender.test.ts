import assert from "node:assert/strict";
import { test } from "node:test";
import type { Envelope, MemberProcess, PeerMessage } from "../protocol/member-process.ts";
import { RaftSender } from "./raft-sender.ts";

const message = (kind: string, to: bigint, bytes = 0) =>
  ({ kind, from: 1n, to, bytes }) as PeerMessage;

function setUp() {
  const envelopes: Envelope[] = [];
  const reports: string[] = [];
  const received: PeerMessage[] = [];
  const sender = new RaftSender({
    raft: {
      reportUnreachable: (id: bigint) => reports.push(`${id} unreachable`),
      reportSnapshot: (id: bigint, isSent: boolean) => reports.push(`${id} snapshot ${isSent}`),
    } as never,
    peers: {
      send: (_to, envelope) => envelopes.push(envelope),
      connectedSince: (id) => (id === 2n ? 0 : undefined),
    },
    createSnapshot: () => ({ bytes: 1000 }) as never,
  });
  const receiver = {
    receive: (one: PeerMessage) => received.push(one),
  } as unknown as MemberProcess;
  return { sender, envelopes, reports, received, receiver };
}

test("only consecutive proposals to one leader share an envelope, and traffic is counted per peer", () => {
  const { sender, envelopes, reports, received, receiver } = setUp();
  const messages = [
    message("append", 2n, 1),
    message("propose", 2n, 2),
    message("propose", 2n, 4),
    message("propose", 3n, 8),
    message("propose", 3n, 16),
    message("heartbeat", 3n),
  ];
  sender.sendAll(messages);
  assert.deepEqual(
    envelopes.map(({ bytes }) => bytes),
    [1, 6, 24, 0],
  );
  for (const envelope of envelopes.slice(0, 2)) envelope.deliver(receiver);
  envelopes[2]?.onLost?.();
  assert.deepEqual([received, reports], [messages.slice(0, 3), ["3 unreachable"]]);
  assert.deepEqual(
    [sender.peerStats(2n), sender.peerStats(3n)],
    [
      { isActive: true, sentBytes: 127, receivedBytes: 0, sendFailures: 0 },
      { isActive: false, sentBytes: 0, receivedBytes: 0, sendFailures: 2 },
    ],
  );
});

test("a snapshot is exported when it is sent, and raft learns whether it arrived", () => {
  const { sender, envelopes, reports, received, receiver } = setUp();
  sender.sendAll([message("snapshot", 2n), message("snapshot", 3n)]);
  envelopes[0]?.deliver(receiver);
  envelopes[1]?.onLost?.();
  assert.deepEqual(reports, ["2 snapshot true", "3 snapshot false"]);
  for (const one of [...received, message("append", 2n, 5)]) sender.countReceived(one);
  assert.deepEqual(
    [
      sender.peerStats(1n).receivedBytes,
      sender.peerStats(2n).sentBytes,
      sender.peerStats(3n).sendFailures,
    ],
    [1085, 1040, 1],
  );
});
