import assert from "node:assert/strict";
import { Socket } from "node:net";
import { test } from "node:test";
import { settle } from "@leaderlab/clock";
import type { Call } from "@leaderlab/rpc";
import { Freezer } from "../../api/listeners/freezer.ts";
import { recordingLog } from "../../testing/parsed-flags.ts";
import { startEtcdCluster } from "./etcd-cluster.ts";
import { LeaderLog } from "./member-log.ts";

const options = { clock: "virtual", seed: 1 } as const;

test("each change of a member's process is reported, and one that does not run has no term or leader", async () => {
  const changes: string[] = [];
  await using cluster = await startEtcdCluster(
    { ...options, members: 1 },
    {
      onChange: ({ isRunning, isPaused, isLeader }) =>
        changes.push(`${+isRunning}${+isPaused}${+isLeader}`),
    },
  );
  const member = cluster.member(1);
  assert.equal(changes.at(-1), "101");
  changes.length = 0;
  await member.start();
  await member.moveLeader();
  member.pause();
  assert.equal(cluster.leader, undefined);
  member.resume();
  await member.stop();
  await member.stop();
  assert.deepEqual(changes.splice(0), ["111", "101", "101", "000"]);
  assert.deepEqual([member.term, member.isLearner, member.leaderId], [0, false, undefined]);
  await member.start();
  assert.match(changes[0] ?? "", /^10/);
  await cluster.stop({ graceMs: 0 });
  assert.equal(member.isRunning, false);
});

test("members advertise the given URLs, and log under their own names", async () => {
  const { log, lines } = recordingLog();
  const advertiseClientUrls = ["http://a:1", "http://b:1"];
  await using cluster = await startEtcdCluster({
    ...options,
    members: 2,
    advertiseClientUrls,
    log,
  });
  const published = lines.filter(({ msg }) => msg.startsWith("published"));
  assert.deepEqual(
    published.map((line) => `${line["member"]} ${line["local-member-attributes"]}`).sort(),
    [
      "etcd-1 {Name:etcd-1 ClientURLs:[http://a:1]}",
      "etcd-2 {Name:etcd-2 ClientURLs:[http://b:1]}",
    ],
  );
  const { leader } = cluster;
  assert.ok(leader);
  assert.ok(
    lines.some(
      ({ msg }) => msg === `${leader.id.toString(16)} became leader at term ${leader.term}`,
    ),
  );
  const follower = cluster.members.find((member) => member !== leader) ?? assert.fail();
  await leader.kill();
  await assert.rejects(follower.moveLeader(), /no member leads/);
});

test("a member logs each change of its leader in raft's words", () => {
  const { log, messages } = recordingLog();
  const leaders = new LeaderLog(10n, log);
  for (const [term, leader] of [undefined, 11n, 11n, 10n, undefined].entries())
    leaders.update(leader, term);
  assert.deepEqual(messages(), [
    "raft.node: a elected leader b at term 1",
    "a became leader at term 3",
    "raft.node: a changed leader from b to a at term 3",
    "raft.node: a lost leader a at term 4",
  ]);
});

test("a frozen process accepts, reads and answers nothing until it is thawed", async () => {
  const freezer = new Freezer();
  const done: string[] = [];
  const connect = (protocol: "grpc" | "http") => {
    const socket = new Socket();
    freezer.wrapAccept(() => done.push(protocol), protocol)(socket);
    return socket;
  };
  const sockets = [connect("grpc"), connect("http")];
  assert.deepEqual(done.splice(0), ["grpc", "http"]);
  freezer.freeze();
  connect("grpc");
  freezer.wrapHandler(() => done.push("request"))({} as never, {} as never);
  void Promise.resolve(freezer.interceptor({} as Call)?.response?.({})).then((outcome) =>
    done.push(String(outcome)),
  );
  freezer.freeze();
  await settle();
  assert.deepEqual([done.length, sockets.map((socket) => socket.isPaused())], [0, [true, false]]);
  freezer.unfreeze();
  await settle();
  assert.deepEqual([done.sort(), sockets[0]?.isPaused()], [["grpc", "pass", "request"], false]);
});
