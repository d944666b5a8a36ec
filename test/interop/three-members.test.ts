import assert from "node:assert/strict";
import { after, type TestContext, test } from "node:test";
import { Etcd3 } from "etcd3";
import { Scene } from "../conformance/members/scene.ts";
import { membersNeeds, startMembers } from "../conformance/members/start-members.ts";
import { targetName } from "../harness/etcd-target.ts";
import { Etcdctl } from "../harness/etcdctl.ts";
import { GoPeer } from "../harness/go-peer.ts";
import { buildGo } from "../harness/go-program.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** Only a test that hangs reaches this timeout. */
const timeout = 240_000;
const built = temporaryFolder();
after(() => built[Symbol.dispose]());
const { program, skip: withoutGo } = buildGo("peer", built.path);
const { skip: withoutEtcdctl } = needs(parts.etcdctl);

interface Client {
  readonly name: string;
  readonly skip?: string | false;
  readonly use: (scene: Scene, endpoints: readonly string[], t: TestContext) => Promise<void>;
}

/** Parses an etcdctl table into rows that are keyed by column name. */
function rowsOf(table: string): Record<string, string>[] {
  const lines = table.split("\n").filter((line) => line.startsWith("|"));
  const [names = [], ...rows] = lines.map((line) =>
    line
      .split("|")
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
  return rows.map((cells) => Object.fromEntries(names.map((name, at) => [name, cells[at] ?? ""])));
}

const clients: readonly Client[] = [
  {
    name: "etcdctl shows the members, moves the lead, and says who is unhealthy",
    skip: withoutEtcdctl,
    use: async (scene, endpoints, t) => {
      const ctl = new Etcdctl({ endpoint: endpoints.join(), signal: t.signal });
      const status = async () => rowsOf(await ctl.say("endpoint", "status", "-w", "table"));
      const before = await status();
      assert.deepEqual(
        before.map((row) => row["ENDPOINT"]),
        endpoints,
      );
      assert.deepEqual(before.map((row) => row["IS LEADER"]).toSorted(), [
        "false",
        "false",
        "true",
      ]);

      const listed = (await ctl.say("member", "list")).trim().split("\n");
      const ids = listed.map((line) => line.split(", ")[0] ?? "");
      assert.deepEqual(listed.map((line) => line.split(", ")[2]).toSorted(), [
        "etcd-1",
        "etcd-2",
        "etcd-3",
      ]);
      assert.deepEqual(ids.toSorted(), before.map((row) => row["ID"]).toSorted());

      const idOfLeader = (rows: readonly Record<string, string>[]) =>
        rows.find((row) => row["IS LEADER"] === "true")?.["ID"];
      const from = idOfLeader(before);
      const to = ids.find((id) => id !== from) ?? "";
      assert.equal(
        await ctl.say("move-leader", to),
        `Leadership transferred from ${from} to ${to}\n`,
      );
      assert.equal(idOfLeader(await status()), to);

      // etcdctl 3.4 prints all of this to stderr.
      const health = async () => {
        const { code, stdout, stderr } = await ctl.run(["endpoint", "health"]);
        return { code, text: stdout + stderr };
      };
      const { leader } = await scene.roles();
      const healthy = await health();
      assert.equal(healthy.code, 0, healthy.text);
      assert.equal(healthy.text.match(/ is healthy: /g)?.length, 3);
      await scene.kill(leader);
      await scene.roles(scene.cluster.members.filter((member) => member !== leader));
      const { code, text } = await health();
      assert.equal(code, 1);
      assert.equal(text.match(/ is healthy: /g)?.length, 2);
      assert.match(text, new RegExp(`^${leader.endpoint} is unhealthy: `, "m"));
    },
  },
  {
    name: "npm's etcd3 goes on when the leader dies",
    use: async (scene, endpoints, t) => {
      const client = new Etcd3({ hosts: [...endpoints] });
      t.after(() => client.close());
      await client.put("k").value("before");
      const { leader, followers } = await scene.roles();
      await scene.kill(leader);
      await scene.roles(followers);
      for (let number = 0; number < 10; number++) {
        await client.put(`after/${number}`).value(number);
        assert.equal(await client.get(`after/${number}`).number(), number);
      }
      assert.equal(await client.get("k").string(), "before");
      assert.equal(await client.getAll().prefix("after/").count(), 10);
    },
  },
  {
    name: "a session of Go's clientv3 lives on when the leader dies",
    skip: withoutGo,
    use: async (scene, endpoints, t) => {
      const options = {
        program,
        etcd: endpoints.join(),
        name: "e",
        ttlSeconds: 10,
        signal: t.signal,
      };
      await using first = new GoPeer({ ...options, id: "go-1" });
      await using second = new GoPeer({ ...options, id: "go-2" });
      await Promise.all([first.next("session"), second.next("session")]);
      first.report("campaign");
      await first.next("elected");
      second.report("observe");
      assert.equal((await second.next("observed")).value, "go-1");

      const { leader, followers } = await scene.roles();
      await scene.kill(leader);
      await scene.roles(followers);
      // Campaign only after the failover: clientv3 does not retry a write that the kill interrupts.
      second.report("campaign");
      first.report("proclaim still");
      await first.next("proclaimed");
      assert.equal((await second.next("observed")).value, "still");
      first.report("resign");
      assert.equal((await second.next("elected")).event, "elected");
    },
  },
];

for (const { name, skip = false, use } of clients) {
  const options = { skip: membersNeeds.skip || skip, timeout };
  test(`with all endpoints of three members, on ${targetName}: ${name}`, options, async (t) => {
    await using cluster = await startMembers(t.signal);
    using scene = new Scene(cluster);
    await scene.roles();
    await use(
      scene,
      cluster.members.map(({ endpoint }) => endpoint),
      t,
    );
  });
}
