import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { type GeneratorName, generators } from "@leaderlab/check-formats";
import { judgeFile, proposeFixes } from "@leaderlab/check-lint";
import type { ScenarioVerdict } from "@leaderlab/check-model";
import { generateDefaults, type ProxyEngineName } from "@leaderlab/check-proxies";
import { checkProxy, type LabScenarioName, type NamedProxy } from "@leaderlab/check-proxy-runner";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { freePort } from "../harness/free-port.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const { haproxy, nginx, caddy } = parts;
const required = needs(haproxy, nginx, caddy);

const generated = (engine: ProxyEngineName & GeneratorName): NamedProxy => ({
  subject: `${engine}, generated`,
  proxy: {
    kind: "config",
    engine,
    source: { file: engine, text: generators[engine](generateDefaults) },
  },
});

const written = (engine: ProxyEngineName, name: string) => {
  const file = new URL(`configurations/${name}`, import.meta.url);
  return { file: name, text: readFileSync(file, "utf8"), engine };
};

const inFront = ({ engine, ...source }: ReturnType<typeof written>): NamedProxy => ({
  subject: source.file,
  proxy: { kind: "config", engine, source },
});

async function check(proxies: readonly NamedProxy[], scenarios?: readonly LabScenarioName[]) {
  const verdicts: ScenarioVerdict[] = [];
  for (const proxy of proxies) {
    const options = { ...proxy, clock: createRealClock(), random: createSystemRandom() };
    verdicts.push(...(await checkProxy({ ...options, ...(scenarios && { scenarios }) })));
  }
  return verdicts;
}

const broken = (verdicts: readonly ScenarioVerdict[]) =>
  verdicts.flatMap(({ subject, scenario, demands, tolerated = [] }) =>
    [...demands, ...tolerated]
      .filter(({ holds }) => !holds)
      .map(({ name, detail }) => `${subject}, ${scenario}: ${name}: ${detail}`),
  );

const rulesOf = async ({ engine, ...source }: ReturnType<typeof written>) =>
  (await judgeFile(source, { contract: "serving", kind: engine })).findings
    .map(({ rule }) => rule)
    .toSorted();

test(
  "the generated HAProxy, nginx and Caddy configurations and leaderlab proxy pass every scenario",
  required,
  async () => {
    const leaderProxy: NamedProxy = { subject: "leaderlab proxy", proxy: { kind: "leader-proxy" } };
    const proxies = [...(["haproxy", "nginx", "caddy"] as const).map(generated), leaderProxy];
    assert.deepEqual(broken(await check(proxies)), []);
  },
);

/**
 * Naive configurations, with their lint findings and the requirements that they violate even
 * without faults.
 */
const naive = [
  {
    config: written("haproxy", "status-only.cfg"),
    rules: ["PROXY001", "PROXY001", "PROXY003", "PROXY003", "PROXY004", "PROXY004"],
    demand: "no follower responds to a request",
  },
  {
    config: written("haproxy", "bare-httpchk.cfg"),
    rules: ["PROXY001", "PROXY003", "PROXY005"],
    demand: "the leader responds to every request",
  },
  {
    config: written("nginx", "round-robin.conf"),
    rules: [
      "PROXY001",
      "PROXY001",
      "PROXY003",
      "PROXY003",
      "PROXY004",
      "PROXY004",
      "PROXY004",
      "PROXY004",
      "PROXY010",
    ],
    demand: "no follower responds to a request",
  },
  {
    config: written("caddy", "health-status.Caddyfile"),
    rules: ["PROXY001", "PROXY001", "PROXY003", "PROXY003"],
    demand: "no follower responds to a request",
  },
  {
    config: written("caddy", "trailing-slash.Caddyfile"),
    rules: ["PROXY003", "PROXY006"],
    demand: "the leader responds to every request",
  },
] as const;

test("naive configurations break the expected rules", async () => {
  for (const { config, rules } of naive)
    assert.deepEqual(await rulesOf(config), rules, config.file);
});

/** Configurations that break a single rule, and the requirement that each breaks in one scenario. */
const reporting = [
  { config: written("haproxy", "kept-sessions.cfg"), rule: "PROXY003", scenario: "freeze" },
  { config: written("caddy", "kept-sessions.Caddyfile"), rule: "PROXY003", scenario: "freeze" },
  { config: written("haproxy", "short-timeouts.cfg"), rule: "PROXY004", scenario: "idle" },
] as const;

const demandOf = {
  freeze: "streams to the old leader are cut",
  idle: "idle streams stay open",
} as const;

/** These tests mostly wait, so they run concurrently. */
describe("in front of clusters", { concurrency: 2 }, () => {
  test("naive configurations fail without any failure of a node", required, async () => {
    const verdicts = await check(
      naive.map(({ config }) => inFront(config)),
      ["steady"],
    );
    for (const [index, { config, demand }] of naive.entries()) {
      const found = verdicts[index]?.demands.find(({ name }) => name === demand);
      assert.equal(found?.holds, false, `${config.file}: ${demand}: ${found?.detail}`);
    }
  });

  test("the effects that PROXY003 and PROXY004 describe are observed", required, async () => {
    await Promise.all(
      reporting.map(async ({ config, rule, scenario }) => {
        assert.deepEqual([...new Set(await rulesOf(config))], [rule], config.file);
        const [verdict] = await check([inFront(config)], [scenario]);
        const found = verdict?.demands.find(({ name }) => name === demandOf[scenario]);
        assert.equal(found?.holds, false, `${config.file}: ${found?.detail}`);
      }),
    );
  });

  test(
    "a proxy that avoids a former leader passes a failover, but not the failback",
    needs(caddy),
    async () => {
      const lines: string[] = [];
      const verdicts = await checkProxy({
        ...inFront(written("caddy", "long-penalty.Caddyfile")),
        clock: createRealClock(),
        random: createSystemRandom(),
        nodes: 2,
        scenarios: ["kill", "failback"],
        onScenario: (line) => lines.push(line),
      });
      assert.match(
        broken(verdicts).join("\n"),
        /^[^\n]*failback.*reach the new leader: rest never/,
      );
      const counts = lines.map((line) => /\[(\d)\/2\]/.exec(line)?.[1]);
      assert.deepEqual([[...new Set(counts)], counts.toSorted()], [["0", "1", "2"], counts]);
    },
  );

  test("a naive HAProxy configuration passes after leaderlab fix", needs(haproxy), async () => {
    const { engine, ...source } = written("haproxy", "status-only.cfg");
    const fixed = await proposeFixes(source, { contract: "serving", kind: engine });
    const proxy = {
      kind: "config",
      engine,
      source: { file: source.file, text: fixed.text },
    } as const;
    const scenarios = ["steady", "freeze"] as const;
    assert.deepEqual(broken(await check([{ subject: "fixed", proxy }], scenarios)), []);
  });

  test(
    "a running proxy is checked in place, with nodes at the addresses that it expects",
    needs(haproxy),
    async () => {
      using folder = temporaryFolder();
      const hosts = [1, 2, 3].map((last) => `127.99.${process.pid % 250}.${last}`);
      const grpcPort = await freePort();
      const restPort = await freePort();
      const backends = hosts.map((host) => ({ host, grpcPort, restPort }));
      const nodes = backends.map((place, index) => ({ name: `lnd-${index + 1}`, ...place }));
      const host = "127.0.0.1";
      const listen = { host, grpcPort: await freePort(), restPort: await freePort() };
      const file = join(folder.path, "haproxy.cfg");
      writeFileSync(file, generators.haproxy({ ...generateDefaults, nodes, listen }));
      const running = spawn(haproxy.program, ["-db", "-f", file], { stdio: "ignore" });
      try {
        const endpoints = {
          grpc: { host, port: listen.grpcPort, isTls: true },
          rest: { host, port: listen.restPort, isTls: true },
        };
        const proxy = { kind: "running", endpoints, backends } as const;
        assert.deepEqual(broken(await check([{ subject: "mine", proxy }], ["graceful"])), []);
      } finally {
        running.kill("SIGKILL");
      }
    },
  );
});

test(
  "a scenario in which the lab stalls is repeated until it has a verdict",
  needs(haproxy),
  async () => {
    const clock = createRealClock();
    const [now, sleep] = [clock.now.bind(clock), clock.sleep.bind(clock)];
    // The clock jumps once, when the lab has first timed a request of its own.
    let jumpMs = 0;
    clock.now = () => now() + jumpMs;
    clock.sleep = (delayMs, signal) => {
      if (delayMs === 1000) jumpMs = 1200;
      return sleep(delayMs, signal);
    };
    const lines: string[] = [];
    const [verdict] = await checkProxy({
      ...inFront(written("haproxy", "bare-httpchk.cfg")),
      clock,
      random: createSystemRandom(),
      scenarios: ["steady"],
      onScenario: (line) => lines.push(line),
    });
    assert.match(lines[1] ?? "", /no verdict/);
    const unmet = verdict?.demands.flatMap(({ id, holds }) => (holds ? [] : id));
    assert.ok(
      unmet?.includes("leader-responds") && !unmet.includes("lab-health"),
      lines.join("\n"),
    );
  },
);
