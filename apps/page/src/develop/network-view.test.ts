import assert from "node:assert/strict";
import { test } from "node:test";
import type { NetworkChannel, NetworkNode } from "@leaderlab/lnd-sim";
import { describeConnection, describeRestart, type NodeConnection } from "./connection.ts";
import { describeService } from "./describe-service.ts";
import { abbreviate, describeChannel, suggestNodeName, viewNetwork } from "./network-view.ts";

const node = (name: string, isPeer = true, isOnline = true) =>
  ({ name, isPeer, isOnline }) as NetworkNode;

const process = (name: string, kind: string, state: string | null = "SERVER_ACTIVE") =>
  ({ name, kind, state }) as NodeConnection;

const channel = (changes: Partial<NetworkChannel> = {}): NetworkChannel => ({
  channelPoint: "00:0",
  id: "1",
  status: "open",
  from: "lnd",
  to: "bob",
  capacity: 1_000_000,
  fromBalance: 758_778,
  toBalance: 200_000,
  inFlight: 0,
  htlcs: [],
  isActive: true,
  isPrivate: false,
  isForceClosed: false,
  confirmations: 6,
  blocksLeft: 0,
  ...changes,
});

function view(
  nodes: readonly NetworkNode[],
  connections: readonly NodeConnection[],
  { channels = [] as readonly NetworkChannel[], app = 0, isOffline = false } = {},
) {
  return viewNetwork(
    { nodes, channels },
    { connections, appConnection: connections[app], isOffline },
  );
}

const summarize = ({ nodes }: ReturnType<typeof view>) =>
  nodes.map(({ name, caption, instances }) => [name, caption, instances.map((i) => i.name).join()]);

test("a cluster is one node, which is ready while one of its instances serves", () => {
  const connections = [
    process("proxy", "proxy"),
    process("lnd-1", "node", null),
    process("lnd-2", "node"),
    process("bob", "peer"),
    process("erin", "peer"),
  ];
  const nodes = [node("lnd", false), node("bob"), node("erin")];
  assert.deepEqual(summarize(view(nodes, connections, { channels: [channel()] })), [
    ["lnd", "ready", "lnd-1,lnd-2"],
    ["bob", "", "bob"],
    ["erin", "no channel", "erin"],
  ]);
  assert.deepEqual(
    connections.map((each) => describeConnection(each, connections)),
    ["lnd (proxy)", "lnd (lnd-1)", "lnd (lnd-2)", "bob", "erin"],
  );
  const single = connections.slice(2);
  assert.equal(describeConnection(single[0] as NodeConnection, single), single[0]?.name);
});

test("a node that does not serve says why", () => {
  const statuses = [null, "WAITING_TO_START", "LOCKED", "NON_EXISTING", "SERVER_ACTIVE"].map(
    (state) =>
      view([node("lnd", false, false)], [process("lnd-1", "node", state)]).nodes[0]?.status,
  );
  assert.deepEqual(statuses, ["stopped", "starting", "locked", "no wallet", "offline"]);
});

test("the headline counts only calls to the app's node, and only while it serves", () => {
  const headline = (state: string | null, called: string) => {
    const appConnection = process("lnd-1", "node", state);
    const shown = view([node("lnd", false)], [appConnection]);
    return describeService({ view: shown, appConnection, snapshot: {}, calls: [{ node: called }] });
  };
  assert.equal(headline("SERVER_ACTIVE", "bob"), "Waiting for your app to connect.");
  assert.equal(headline("SERVER_ACTIVE", "lnd-1"), "Your node has received calls.");
  assert.equal(headline("LOCKED", "lnd-1"), "Your node waits to be unlocked.");
  assert.equal(headline(null, "lnd-1"), "No node is serving your app.");
});

test("a peer named lnd is not taken for the cluster, and the app's node comes first", () => {
  const connections = [process("lnd", "peer", null), process("lnd-1", "peer")];
  const shown = view([node("lnd"), node("lnd-1")], connections, { app: 1 });
  assert.deepEqual(summarize(shown), [
    ["lnd-1", "ready", "lnd-1"],
    ["lnd", "stopped", "lnd"],
  ]);
  assert.equal(shown.nodes[1]?.isOwn, false);
});

test("a removed peer is drawn until its channel has closed", () => {
  const channels = [channel({ status: "closing" })];
  const shown = view([node("lnd", false)], [process("lnd-1", "node")], { channels });
  assert.deepEqual(summarize(shown)[1], ["bob", "removed", ""]);
});

const held = { inFlight: 40_000, htlcs: [{ from: "lnd", count: 2, satoshis: 40_000 }] };

test("each state of a channel has a note and a summary", () => {
  const channels = [
    channel(),
    channel({ isPrivate: true }),
    channel(held),
    channel({ status: "pending", isActive: false, confirmations: 1, blocksLeft: 2 }),
    channel({ isActive: false, ...held }),
    channel({ status: "closing", blocksLeft: 1 }),
    channel({ status: "closing", isForceClosed: true, blocksLeft: 2016 }),
  ];
  const shown = view([], [], { channels }).channels;
  assert.deepEqual(
    shown.map(({ state, note, summary }) => [state, Object.values(note ?? {}).join(", "), summary]),
    [
      ["active", "", "Active, public."],
      ["active", "Private", "Active, private."],
      ["active", "40,000 held", "Active, public. 2 payments in flight."],
      ["opening", "Opening, needs 2 blocks", "Opening, public: 1 of 3 confirmations."],
      [
        "inactive",
        "Inactive, 40,000 held",
        "Inactive, public: the nodes are not connected. 2 payments in flight.",
      ],
      ["closing", "Closing, needs 1 block", "Closing: needs 1 block."],
      [
        "forceClosing",
        "Force-closing, 2016 blocks",
        "Force-closing: needs 2016 blocks for its next step.",
      ],
    ],
  );
  assert.equal(
    describeChannel(shown[0] ?? assert.fail()),
    "Channel: lnd has 758,778 sat, bob has 200,000 sat. Active, public.",
  );
});

test("while the lab is offline, nothing is ready or active, and the advice names its folder", () => {
  const options = { channels: [channel(held)], isOffline: true };
  const { nodes, channels } = view([node("lnd", false)], [process("lnd-1", "node")], options);
  assert.equal(nodes[0]?.caption, "unknown");
  assert.deepEqual([channels[0]?.note, channels[0]?.summary], [undefined, "State unknown."]);
  assert.equal(describeRestart("/tmp/my lab").command, "npx --no leaderlab up --dir '/tmp/my lab'");
  assert.match(describeRestart(null).advice, /nothing was saved/);
});

test("long names keep their ends, and a suggested name is free", () => {
  assert.deepEqual(
    ["alice", "merchant-eu-12"].map((name) => abbreviate(name, 10)),
    ["alice", "mercha…-12"],
  );
  const taken: string[] = ["bob"];
  while (taken.length < 50) taken.push(suggestNodeName(taken));
  assert.deepEqual([taken[1], taken[2], new Set(taken).size], ["alice", "carol", 50]);
});
