import assert from "node:assert/strict";
import { test } from "node:test";
import { createHostClock, createVirtualClock } from "@leaderlab/clock";
import type { MemberProcess } from "../protocol/member-process.ts";
import { ConnectionPool } from "./connection-pool.ts";
import { Inbox } from "./inbox.ts";
import { PeerNetwork } from "./peer-network.ts";
import type { DialEvents, Packet } from "./transport.ts";

/** Two connected members. Member 1 sends to member 2. */
function setUp(createNetwork?: () => ConnectionPool) {
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const direct = new PeerNetwork(clock);
  const network = createNetwork?.() ?? direct;
  const join = (id: bigint) => {
    const host = { process: { id } as MemberProcess, clock: createHostClock(clock) };
    network.join(host.process, host.clock);
    return host;
  };
  const events: string[] = [];
  const send = (name: string, isPatient = false) =>
    network.peersOf(1n).send(2n, {
      bytes: 7,
      isPatient,
      deliver: () => events.push(`${name} at ${clock.now()}`),
      onLost: () => events.push(`${name} lost`),
    });
  const eventsAfter = async (ms: number) => {
    await clock.advance(ms);
    return events.splice(0);
  };
  const since = () => network.peersOf(1n).connectedSince(2n);
  const [sender, receiver] = [join(1n), join(2n)];
  return {
    clock,
    network,
    link: direct.link(2n, 1n),
    sender,
    receiver,
    join,
    send,
    eventsAfter,
    since,
  };
}

test("members connect in both directions when they join, and messages take no time", async () => {
  const { network, send, eventsAfter, since } = setUp();
  assert.deepEqual([since(), network.peersOf(2n).connectedSince(1n)], [0, 0]);
  assert.equal(network.peersOf(1n).connectedSince(1n), undefined);
  send("a");
  assert.deepEqual(await eventsAfter(0), ["a at 0"]);
  await eventsAfter(60_000);
  assert.equal(since(), 0, "an idle connection stays open");
});

test("messages stay in order when the delay changes", async () => {
  const { link, send, eventsAfter } = setUp();
  link.delay(200);
  send("a");
  await eventsAfter(50);
  link.delay(300);
  send("b");
  link.delay(0);
  send("c");
  assert.deepEqual(await eventsAfter(500), ["a at 200", "b at 350", "c at 350"]);
});

test("a cut of under 5 s only delays messages", async () => {
  const { link, send, eventsAfter, since } = setUp();
  link.partition();
  link.partition();
  send("a");
  assert.deepEqual(await eventsAfter(4999), []);
  link.heal();
  assert.deepEqual(await eventsAfter(10_000), ["a at 4999"]);
  assert.equal(since(), 0);
});

test("a longer cut breaks the connection, which is established again at the heal", async () => {
  const { network, link, send, eventsAfter, since } = setUp();
  link.partition();
  send("a");
  assert.deepEqual(await eventsAfter(5000), ["a lost"]);
  assert.deepEqual([since(), network.peersOf(2n).connectedSince(1n)], [undefined, undefined]);
  await eventsAfter(20_000);
  link.heal();
  assert.deepEqual([since(), network.peersOf(2n).connectedSince(1n)], [25_000, 25_000]);
  assert.deepEqual(await eventsAfter(100), []);
});

test("a forwarded request survives one reconnect, but not two", async () => {
  const { link, send, eventsAfter } = setUp();
  link.partition();
  send("a", true);
  assert.deepEqual(await eventsAfter(6000), []);
  send("b");
  link.heal();
  assert.deepEqual(await eventsAfter(0), ["a at 6000", "b at 6000"]);
  link.partition();
  send("c", true);
  await eventsAfter(10_000);
  send("d");
  assert.deepEqual(await eventsAfter(0), ["c lost"]);
});

test("a process that starts behind a cut is not connected until the heal", async () => {
  const { network, link, receiver, join, send, eventsAfter, since } = setUp();
  link.partition();
  network.leave(receiver.process);
  join(2n);
  send("a");
  assert.deepEqual([await eventsAfter(1000), since()], [[], undefined]);
  link.heal();
  assert.deepEqual([await eventsAfter(0), since()], [["a at 1000"], 1000]);
});

test("messages to a member that has exited are lost, and later ones reach its next process", async () => {
  const { network, link, receiver, join, send, eventsAfter, since, clock } = setUp();
  link.delay(100);
  send("a", true);
  network.leave(receiver.process);
  assert.deepEqual([await eventsAfter(0), since(), clock.pending], [["a lost"], undefined, 0]);
  send("b", true);
  assert.deepEqual(await eventsAfter(200), ["b lost"]);
  send("c");
  join(2n);
  network.leave(receiver.process);
  assert.deepEqual([await eventsAfter(200), since()], [["c at 300"], 200]);
});

test("a member that exits loses what it had in transit, and sends nothing more", async () => {
  const { network, link, sender, send, eventsAfter, since, clock } = setUp();
  link.delay(100);
  send("a", true);
  link.partition();
  network.leave(sender.process);
  send("b");
  assert.equal(clock.pending, 0);
  link.heal();
  assert.deepEqual([await eventsAfter(1000), since()], [["a lost"], undefined]);
});

test("a frozen member receives its messages when it resumes", async () => {
  const { receiver, send, eventsAfter } = setUp();
  receiver.clock.pause();
  send("a");
  assert.deepEqual(await eventsAfter(1000), []);
  receiver.clock.resume();
  assert.deepEqual(await eventsAfter(0), ["a at 1000"]);
});

test("a frozen member's inbox holds at most 5 s of messages", async () => {
  const { receiver, send, eventsAfter, since } = setUp();
  receiver.clock.pause();
  send("a");
  assert.deepEqual([await eventsAfter(4999), since()], [[], 0]);
  assert.deepEqual([await eventsAfter(1), since()], [[], undefined]);
  send("b");
  assert.deepEqual([await eventsAfter(5000), since()], [["a lost"], undefined]);
  send("c");
  assert.deepEqual(await eventsAfter(1000), ["b lost"]);
  receiver.clock.resume();
  assert.deepEqual([await eventsAfter(0), since()], [["c at 11000"], 11_000]);
});

test("a frozen member's inbox is also bounded while time stands still", async () => {
  const { receiver, send, eventsAfter } = setUp();
  receiver.clock.pause();
  for (let count = 0; count <= 16_384; count++) send(`${count}`);
  assert.deepEqual(await eventsAfter(0), ["16384 lost"]);
});

test("a refused dial is retried only by the next message, and no message arrives twice", async () => {
  const dials: DialEvents[] = [];
  let hangUps = 0;
  const { receiver, send, eventsAfter } = setUp(
    () =>
      new ConnectionPool({
        listen: () => () => {},
        dial(from, _to, events) {
          if (from.process.id === 1n) dials.push(events);
          return () => hangUps++;
        },
      }),
  );
  dials[0]?.onClose();
  assert.equal(dials.length, 1);
  send("a");
  send("b", true);
  assert.deepEqual([dials.length, hangUps], [2, 0]);
  const written: Packet[] = [];
  dials[1]?.onOpen((packet) => written.push(packet));
  await eventsAfter(5000);
  send("c");
  assert.deepEqual([await eventsAfter(0), dials.length, hangUps], [["a lost"], 3, 1]);
  dials[2]?.onOpen((packet) => written.push(packet));
  assert.deepEqual(
    written.map(({ byteLength }) => byteLength),
    [7, 7, 7, 7],
  );
  // The old connection still delivers "a" and "b", after the new one has delivered "c".
  for (const index of [3, 0, 1, 2]) written[index]?.deliver(receiver.process);
  dials[2]?.onClose();
  assert.deepEqual(await eventsAfter(0), ["c at 5000", "a at 5000", "b at 5000"]);
});

test("members that keep replying to each other let time pass after 1000 reads", async () => {
  const { clock, receiver } = setUp();
  const inbox = new Inbox(receiver);
  const readsAt = [0, 0, 0];
  const packet: Packet = {
    byteLength: 0,
    deliver() {
      readsAt[clock.now()] = (readsAt[clock.now()] ?? 0) + 1;
      if (clock.now() < 2) queueMicrotask(() => inbox.push(packet, 0));
    },
  };
  inbox.push(packet, 0);
  await clock.advance(5);
  assert.deepEqual(readsAt, [1000, 1001, 1]);
});
