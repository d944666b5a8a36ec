import assert from "node:assert/strict";
import { test } from "node:test";
import { SourceError } from "@leaderlab/check-model";
import { resolveWithDefaults } from "../testing/resolve-with-defaults.ts";
import { readCompose } from "./read-compose.ts";

const read = (healthcheck: string) =>
  readCompose({
    file: "compose.yaml",
    text: `services:\n  lnd:\n    image: lnd\n    healthcheck: ${healthcheck}\n`,
  });
const probeOf = (healthcheck: string) => read(healthcheck).containers[0]?.probes[0]?.probe;

const braced = (name: string) => `$\{${name}}`;

test("a healthcheck runs its text in a shell, or its list without one", () => {
  for (const [written, command] of [
    ["{test: lncli state}", ["/bin/sh", "-c", "lncli state"]],
    ["{test: [CMD-SHELL, lncli state]}", ["/bin/sh", "-c", "lncli state"]],
    ["{test: [CMD, lncli, state]}", ["lncli", "state"]],
    [
      `{test: "echo $$HOME $${braced("x")} ${braced("NET:-regtest")} ${braced("ELSE")}"}`,
      ["/bin/sh", "-c", `echo $HOME ${braced("x")} regtest ${braced("ELSE")}`],
    ],
  ] as const) {
    assert.deepEqual(probeOf(written)?.action, { kind: "exec", command }, written);
  }
});

test("defaults can be nested, as long as their braces are closed", () => {
  const nested = ["A", "B", "C", "D"].reduce((inner, name) => braced(`${name}:-${inner}`), "x");
  assert.deepEqual(probeOf(`{test: [CMD, echo, "${nested}"]}`)?.action, {
    kind: "exec",
    command: ["echo", "x"],
  });
  assert.throws(() => read(`{test: [CMD, echo, "${nested.slice(0, -1)}"]}`), SourceError);
});

test('"no healthcheck" counts as none', () => {
  for (const written of [
    "{test: [NONE]}",
    "{disable: true, test: lncli state}",
    "{interval: 5s}",
  ]) {
    assert.deepEqual(read(written).containers, [], written);
  }
});

test("what is left out is as Docker has it, and durations are Go's", () => {
  assert.deepEqual(probeOf("{test: lncli state}")?.timings, {
    initialDelayMs: 0,
    periodMs: 30_000,
    timeoutMs: 30_000,
    successThreshold: 1,
    failureThreshold: 3,
  });
  const timings = probeOf(
    "{test: lncli state, interval: 1m30s, timeout: 500ms, retries: 5, start_period: 2s}",
  )?.timings;
  assert.deepEqual(timings, {
    initialDelayMs: 0,
    graceMs: 2000,
    periodMs: 90_000,
    timeoutMs: 500,
    successThreshold: 1,
    failureThreshold: 5,
  });
});

test("a healthcheck that Docker would refuse is an error with its place", () => {
  for (const written of [
    "{test: [lncli, state]}",
    "{test: [CMD]}",
    "{test: {a: b}}",
    "{test: lncli state, interval: soon}",
    "{test: lncli state, retries: many}",
  ]) {
    assert.throws(
      () => read(written),
      (error) => error instanceof SourceError && error.position?.line === 4,
      written,
    );
  }
});

test("a service that waits for the health of one without a healthcheck gives a notice", () => {
  const text =
    "services:\n  lnd: {image: lnd}\n  app:\n    image: app\n    depends_on: {lnd: {condition: service_healthy}}\n";
  const { notices } = readCompose({ file: "c.yaml", text });
  assert.match(
    notices[0]?.message ?? "",
    /app waits for lnd to be healthy, but lnd has no healthcheck/,
  );
});

test("an unknown field of a healthcheck is named", () => {
  assert.match(
    read("{test: lncli state, start-period: 3s}").notices[0]?.message ?? "",
    /did you mean start_period\?/,
  );
});

test("a variable of .env is replaced, and one that only the container has is lost", () => {
  const text = (test: string) =>
    `services: {lnd: {image: "lnd:${braced("V")}", environment: {NET: regtest}, healthcheck: {test: '${test}'}}}`;
  const probeIn = (test: string, env = "") => {
    const source = { file: "compose.yaml", text: text(test) };
    return readCompose(source, { readFile: (path) => (path === ".env" ? env : undefined) })
      .containers[0]?.probes[0];
  };
  const lost = (test: string, env?: string) =>
    probeIn(test, env)?.unescapedVariables?.map(({ name }) => name);
  assert.deepEqual(lost("S=$(lncli state); echo $S $NET $OTHER"), ["S", "NET"]);
  assert.deepEqual(lost("S=$(lncli state); echo $$S $$NET"), []);
  assert.deepEqual(lost("lncli -n $NET state", "NET=mainnet"), []);
  assert.equal(
    probeIn("lncli -n $NET state", "NET='mainnet' # x")?.script?.text.text,
    "lncli -n mainnet state",
  );
  assert.equal(probeIn("true", "V=1")?.image, "lnd:1");
  assert.throws(() => probeIn(`echo ${braced("STATE%%x")}`), /write \$\$/);
});

test("the files of a project are read together, and services that extend others are whole", async () => {
  const files: { readonly [path: string]: string } = {
    "compose.override.yaml":
      "services: {lnd: {environment: [B=2], command: [--bitcoin.regtest]}, app: {depends_on: {lnd: {condition: service_healthy}}}}",
    "base.yml": "services: {node: {image: lightninglabs/lnd, restart: always, environment: [A=1]}}",
  };
  const text =
    "services: {lnd: {extends: {file: base.yml, service: node}, command: [--cluster.enable-leader-election]}, app: {image: app}}";
  const { project, nodes } = await resolveWithDefaults(
    readCompose({ file: "deploy/compose.yaml", text }, { readFile: (path) => files[path] }),
  );
  const [lnd, app] = project?.services ?? [];
  assert.deepEqual(
    [lnd?.image, lnd?.restart, lnd?.election],
    ["lightninglabs/lnd", "always", "no"],
  );
  assert.deepEqual(
    app?.dependsOn.map(({ service, until, position }) => [service, until, position.file]),
    [["lnd", "healthy", "deploy/compose.override.yaml"]],
  );
  assert.deepEqual(
    nodes?.[0]?.entries.map(({ name }) => name),
    ["bitcoin.regtest"],
  );
});

test("the first override file that exists is merged, whatever the main file is called", () => {
  const source = { file: "docker-compose.yml", text: "services: {lnd: {image: lnd}}" };
  for (const names of [
    ["docker-compose.override.yaml"],
    ["compose.override.yaml", "docker-compose.override.yml"],
  ]) {
    const readFile = (path: string) =>
      names.includes(path) ? `services: {${path}: {image: app}}` : undefined;
    const { project } = readCompose(source, { readFile });
    assert.deepEqual(
      project?.services.map(({ name }) => name),
      ["lnd", names[0]],
    );
  }
});
