import assert from "node:assert/strict";
import { test } from "node:test";
import { generatorNames, generators } from "@leaderlab/check-formats";
import { leadsToLeaderProxy } from "@leaderlab/check-model";
import {
  caddyPools,
  generateDefaults,
  nginxPools,
  readCaddyfile,
  readNginx,
} from "@leaderlab/check-proxies";
import { judgeFile } from "../../analysis/judge-file.ts";

test("what is generated breaks no rule, and is recognised as what it is", async () => {
  for (const name of generatorNames) {
    for (const contract of ["serving", "leader"] as const) {
      // `judgeFile` reads no embedded file, so it would miss the fence's SQL.
      const text = generators[name]({ ...generateDefaults, contract, isFenced: false });
      const { kind, findings, notices } = await judgeFile(
        { file: "generated", text },
        { contract },
      );
      assert.equal(kind, name);
      // Without the fence, the data is in etcd, which ROUTE012 notes.
      const others = findings.filter(({ rule }) => rule !== "ROUTE012");
      assert.deepEqual(others, [], name);
      for (const { message } of notices) assert.match(message, /lnd_peer leads to the peer port/);
    }
  }
});

test("nodes with REST ports of their own are checked at them", () => {
  const nodes = [1, 2].map((index) => ({
    name: `n${index}`,
    host: "127.0.0.1",
    grpcPort: 10_008 + index,
    restPort: 8079 + index,
  }));
  const text = generators.haproxy({ ...generateDefaults, nodes });
  assert.match(text, /server n2 127\.0\.0\.1:10010 check port 8081/);
  assert.match(text, /server n2 127\.0\.0\.1:8081 track lnd_grpc\/n2/);
});

test("a generated Caddyfile or nginx.conf is known to lead to leaderlab proxy", () => {
  const source = (name: "caddy" | "nginx") => ({
    file: name,
    text: generators[name](generateDefaults),
  });
  const pools = [
    ...caddyPools(readCaddyfile(source("caddy"))),
    ...nginxPools(readNginx(source("nginx")), []),
  ];
  assert.deepEqual(pools.map(leadsToLeaderProxy), [true, true, true, true]);
});

test("a configuration listens on the given host, and names the command that finds the leader", () => {
  const listen = { ...generateDefaults.listen, host: "10.1.1.1" };
  for (const name of ["nginx", "caddy", "envoy"] as const) {
    assert.match(
      generators[name]({ ...generateDefaults, listen }),
      /10\.1\.1\.1(:|, port_value: )10009/,
    );
    assert.doesNotMatch(generators[name](generateDefaults), /[ \n]:10009|address: ,/);
  }
  const textOf = (name: "nginx" | "envoy", contract: "serving" | "leader") =>
    generators[name]({ ...generateDefaults, contract });
  const command = textOf("nginx", "serving").replaceAll(" \\\n#    ", "");
  const backends = [1, 2, 3].map((id) => `--node lnd-${id}=10.0.0.${id}:10009:8080`).join(" ");
  assert.ok(
    command.includes(
      `proxy ${backends} --grpc 127.0.0.1:11009 --rest 127.0.0.1:8090 --admin 127.0.0.1:9110\n`,
    ),
  );
  assert.match(textOf("nginx", "leader"), /--contract leader/);
  assert.deepEqual(
    [/single text/.test(textOf("envoy", "leader")), /single text/.test(textOf("envoy", "serving"))],
    [true, false],
  );
});

test("by default HAProxy listens on lnd's ports, and checks one REST port for all nodes", () => {
  const text = generators.haproxy(generateDefaults);
  assert.deepEqual(text.match(/bind .*/g), ["bind :10009", "bind :8080", "bind :9735"]);
  assert.match(text, /default-server check-ssl verify none port 8080 /);
  assert.match(text, /server lnd-3 10\.0\.0\.3:10009 check\n/);
});

test("a generated Caddyfile has no flush_interval, with which Caddy 2.6 keeps an abandoned stream open", () => {
  assert.doesNotMatch(generators.caddy(generateDefaults), /^\s*flush_interval/m);
});
