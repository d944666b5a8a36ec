import assert from "node:assert/strict";
import { test } from "node:test";
import { findClusterServices, planProject } from "@leaderlab/check-facts";
import {
  interpolate,
  keepalivedKind,
  listAssignedVariables,
  readCompose,
  readDockerfile,
  readEnvFile,
  readUnit,
  readWorkflow,
} from "@leaderlab/check-formats";
import { resolveWithDefaults } from "@leaderlab/check-formats/testing";
import type { Deployment } from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { catchSourceError, getTextAt } from "../../testing/source-ranges.ts";

type Files = { readonly [path: string]: string };
const beside = (files: Files = {}) => ({ readFile: (path: string) => files[path] });
const read = (services: string, files?: Files) =>
  readCompose({ file: "f", text: `services: {${services}}` }, beside(files));
const servicesIn = (services: string, files?: Files) =>
  read(services, files).project?.services ?? [];
const probesIn = ({ containers }: Deployment) => containers.flatMap(({ probes }) => probes);
const commandsIn = (deployment: Deployment) =>
  probesIn(deployment)
    .map(({ probe: { name, role, action }, script }) =>
      [name, role, script?.shell, ...(action.kind === "exec" ? action.command : [])].join("|"),
    )
    .join();
const timingsIn = (deployment: Deployment) => probesIn(deployment)[0]?.probe.timings;

test("variables are replaced as the Compose Specification describes", async () => {
  const variables = {
    knownValues: readEnvFile("A=a # note\nexport EMPTY=''\n"),
    containerOnly: new Set(["IN"]),
  };
  await assertRows(
    (text: string) => interpolate(text.replaceAll("@", "$"), variables),
    [
      ["@A @{A} @@A @OTHER <@IN>", "a a $A $OTHER <>"],
      ["@{A:-x} @{EMPTY:-x} <@{EMPTY-x}> @{OTHER-@{A}@B} @{IN-x}", "a x <> a$B x"],
      ["@{A:+x} <@{EMPTY:+x}> @{EMPTY+x} <@{OTHER+x}> @{A:?x}", "x <> x <> a"],
    ],
  );
  assert.deepEqual(listAssignedVariables("a=1; for b in x; do read -r c; done --d=1"), [
    "a",
    "b",
    "c",
  ]);
  const test = "healthcheck: {test: 'lncli $A $B $C @{A:-x}'}".replace("@", "$");
  const [probe] = probesIn(read(`a: {environment: [A=1, B, C=$C], ${test}}`));
  assert.deepEqual(
    probe?.unescapedVariables?.map(({ name, edit }) => `${name} ${edit?.text}`),
    ["A $$A"],
  );
  assert.deepEqual(
    [...(probe?.env ?? [])],
    [
      ["A", "1"],
      ["C", "$C"],
    ],
  );
});

test("a service runs lnd by its command or its image, and elects by its settings or its neighbours", async () => {
  const conf = {
    "./lnd/lnd.conf": "cluster.enable-leader-election=1",
    "./a.conf": "bitcoin.node=x",
  };
  const electionOf = async (services: string) => {
    const { project } = await resolveWithDefaults(read(`a: ${services}`, conf));
    const [{ election, hasOtherSettings } = assert.fail()] = project?.services ?? [];
    return `${election}${hasOtherSettings ? " elsewhere" : ""}`;
  };
  await assertRows(electionOf, [
    ["{image: 'r:1/my-lnd:v1'}", "unknown"],
    ["{build: {context: ./lnd/}, command: --lnddir=/a}", "no"],
    ["{image: lnd-exporter}", "undefined"],
    ["{image: lnd, entrypoint: [sh]}", "undefined"],
    ["{entrypoint: /bin/lnd, command: --a}", "no"],
    ["{command: [sh, -c, exec lnd --cluster.enable-leader-election]}", "yes"],
    ["{image: lnd, volumes: ['./lnd:/root/.lnd']}", "yes"],
    ["{image: lnd, volumes: [{source: ./a.conf, target: /lnd.conf}]}", "no"],
    ["{image: lnd, volumes: ['/srv:/root/.lnd']}", "no elsewhere"],
    ["{image: lnd, volumes: ['named:/root/.lnd', './a:/logs']}", "no"],
    ["{image: lnd, environment: {CONF: bitcoin.node=x}}", "no"],
    ["{image: lnd}, b: {image: etcd}", "yes"],
    ["{image: lnd}, b: {image: bitcoind}", "no"],
    ["{image: lnd}, etcd: {image: bitcoind}", "unknown"],
  ]);
  const settingsOf = (service: string) => {
    const [{ nodes, hasOwnHostname, entries } = assert.fail()] =
      read(`a: {image: lnd, ${service}}`).nodes ?? [];
    return [nodes, hasOwnHostname, ...entries.map(({ name, value }) => `${name}=${value}`)].join();
  };
  await assertRows(settingsOf, [
    [
      "command: --a=$$B --nolisten x --c 'd' --e --f=$G, scale: 2",
      "2,true,a=$B,nolisten=,c=d,e=,f=$G",
    ],
    ["command: --a=$B, network_mode: host, deploy: {replicas: $N}", "1,false,a=$B"],
  ]);
  const text = `services: {a: {command: [lnd, --id, one, '--ttl=5']}}`;
  const entries = readCompose({ file: "f", text }).nodes?.[0]?.entries ?? [];
  const places = entries.flatMap((one) =>
    [one.position, one.namePosition, one.valuePosition].map((at) => getTextAt(text, at)),
  );
  assert.deepEqual(places, ["--id", "--id", "one", "--ttl=5", "--ttl", "5"]);
});

test("a healthcheck and a command that waits become probes", async () => {
  const files = { "./s/c.sh": "lncli a" };
  await assertRows(
    (services: string) => commandsIn(read(services, files)),
    [
      [
        "a: {healthcheck: {test: [CMD, lncli]}}, b: {image: autoheal}",
        "service a, healthcheck|liveness||lncli",
      ],
      [
        "a: {healthcheck: {test: [CMD, bash, -c, lncli]}}",
        "service a, healthcheck|readiness|bash|bash|-c|lncli",
      ],
      [
        "a: {volumes: ['./s:/bin'], healthcheck: {test: /bin/c.sh}}",
        "service a, healthcheck|readiness|sh|/bin/sh|-c|lncli a",
      ],
      ["a: {healthcheck: {test: lncli, disable: true}}", ""],
      ["a: {healthcheck: {test: date}}", ""],
      ["a: {command: sh -c 'until lncli'}", "service a, command|waiter|sh|sh|-c|until lncli"],
      [
        "a: {entrypoint: sh -c, command: [until lncli]}",
        "service a, entrypoint|waiter|sh|sh|-c|until lncli",
      ],
      [
        "a: {entrypoint: [sh], command: -c 'until lncli'}",
        "service a, entrypoint|waiter||sh|-c|until lncli",
      ],
      [
        "a: {entrypoint: ~, command: [wait-for, lnd]}",
        "service a, entrypoint|waiter||wait-for|lnd",
      ],
      [
        "a: {command: lncli state}, b: {command: until date}, c: {image: lnd, command: until lncli}",
        "",
      ],
    ],
  );
  const checked = (fields: string) => read(`a: {healthcheck: {test: lncli, x-a: 1, ${fields}}}`);
  const usual = {
    initialDelayMs: 0,
    periodMs: 30_000,
    timeoutMs: 30_000,
    successThreshold: 1,
    failureThreshold: 3,
  };
  assert.deepEqual(timingsIn(checked("interval: 0s, timeout: $T, retries: $R")), usual);
  assert.deepEqual(checked("").notices, []);
  for (const fields of ["retries: -1", "retries: 1.5", "interval: -1s"])
    assert.throws(() => checked(fields), / takes a /);
  for (const list of ["[CMD]", "[CMD-SHELL]", "[CMD-SHELL, []]"]) {
    assert.throws(() => read(`a: {healthcheck: {test: ${list}}}`), { name: "SourceError" });
  }
});

test("a later file adds to lists, but replaces commands", () => {
  const text = "services: {a: {command: [--later], depends_on: [c]}}";
  const main = "services: {a: {image: lnd, command: [--first], depends_on: [b], restart: always}}";
  const { nodes, project } = readCompose(
    { file: "compose.override.yml", text },
    beside({ "compose.yml": main }),
  );
  const [{ dependsOn, restart } = assert.fail()] = project?.services ?? [];
  const names = [
    ...(nodes?.[0]?.entries ?? []).map(({ name }) => name),
    ...dependsOn.map(({ service }) => service),
  ];
  assert.deepEqual([names, restart], [["later", "b", "c"], "always"]);
});

test("the plan of a project has its cluster's nodes, and assumes the best of unknown healthchecks", () => {
  const clusterOf = (services: string) =>
    findClusterServices(servicesIn(services))
      .map(({ name }) => name)
      .join();
  assert.equal(
    clusterOf(
      "n1: {image: lnd}, n2: {image: lnd}, n3: {image: lnd, volumes: ['/a:/lnd']}, bob: {image: lnd}",
    ),
    "n1,n2",
  );
  const many = Array.from({ length: 10 }, (_, index) => `n${index}: {image: lnd}`).join(", ");
  assert.deepEqual(
    [many, `${many}, e: {image: etcd}`].map((one) => clusterOf(one).split(",").length),
    [10, 10],
  );
  const waits =
    "depends_on: {a: {condition: service_healthy}, e: {condition: service_completed_successfully}, b: {}, gone: {}}";
  const services = servicesIn(
    `a: {image: lnd, healthcheck: {test: x}}, e: {image: etcd, healthcheck: {test: x}}, b: {healthcheck: {disable: true}}, c: {${waits}}`,
  );
  const rows = (["yes", "mixed", "no"] as const).map((verdict, index) => {
    const state = (["SERVER_ACTIVE", "LOCKED", "UNLOCKED"] as const)[index] ?? "slow";
    return { state, verdict, expected: "no", runs: [] } as const;
  });
  const plan = planProject(services, [
    { probe: "service a, healthcheck", role: "readiness", rows },
  ]);
  assert.deepEqual(
    plan.map(({ name, isNode, isHealthy, health, dependsOn }) =>
      [name, isNode, isHealthy, health?.passesIn, dependsOn.map(({ until }) => until)]
        .join(" ")
        .trim(),
    ),
    [
      "a true  SERVER_ACTIVE,LOCKED",
      "e false true",
      "b false",
      "c false true  healthy,completed,started",
      "a node elsewhere true",
    ],
  );
  assert.equal(planProject(services, [])[0]?.isHealthy, true);
});

test("a Dockerfile's last stage inherits its healthcheck, and finds the script that it copies", async () => {
  const files = { "bin/c.sh": "lncli a" };
  const dockerfile = (text: string) =>
    readDockerfile({ file: "f", text: text.replaceAll("; ", "\n") }, beside(files));
  const name = "image from lnd, HEALTHCHECK|readiness";
  await assertRows(
    (text: string) => commandsIn(dockerfile(text)),
    [
      ['ARG I=lnd; FROM --platform=x $I AS a; HEALTHCHECK CMD ["a"]; FROM b; FROM a', `${name}||a`],
      ['FROM lnd; HEALTHCHECK CMD ["bash", "-c", "a"]', `${name}|bash|bash|-c|a`],
      ["FROM lnd; HEALTHCHECK CMD [1]", `${name}|sh|/bin/sh|-c|[1]`],
      ["FROM lnd; HEALTHCHECK CMD []", `${name}|sh|/bin/sh|-c|[]`],
      [
        "FROM lnd; ADD --chmod=1 bin /opt; HEALTHCHECK CMD /opt/c.sh",
        `${name}|sh|/bin/sh|-c|lncli a`,
      ],
      ["FROM lnd; COPY bin /srv; HEALTHCHECK CMD /opt/c.sh", `${name}|sh|/bin/sh|-c|/opt/c.sh`],
    ],
  );
  const { periodMs, failureThreshold, graceMs } =
    timingsIn(dockerfile("FROM lnd; HEALTHCHECK --interval=0s CMD a")) ?? {};
  assert.deepEqual([periodMs, failureThreshold, graceMs], [30_000, 3, undefined]);
  for (const check of ["a", "CMD"]) {
    assert.match(
      catchSourceError(`FROM lnd; HEALTHCHECK ${check}`, dockerfile) ?? "",
      /^HEALTHCHECK takes flags/,
    );
  }
});

test("keepalived's scripts are probes with keepalived's timings", () => {
  const textOf = (lines: string) => `vrrp_script a {\n ${lines.replaceAll("; ", "\n ")}\n}`;
  const script = (lines: string) => keepalivedKind.read({ file: "f", text: textOf(lines) }, {});
  const timings = (lines: string) =>
    Object.values(timingsIn(script(`script lncli; ${lines}`)) ?? {}).join(" ");
  assert.deepEqual(["", "interval 2; rise 3; fall 4", "timeout 0.5"].map(timings), [
    "0 1000 1000 1 1",
    "0 2000 2000 3 4",
    "0 1000 500 1 1",
  ]);
  for (const line of ['script "lncli state"', "script lncli state "]) {
    assert.equal(getTextAt(textOf(line), probesIn(script(line))[0]?.probe.position), "lncli state");
  }
  const counts = ({ containers, notices, unjudged = [] }: Deployment) =>
    [containers, notices, unjudged].map(({ length }) => length).join("");
  assert.deepEqual(
    ["script /c.sh", "script pidof nginx", "fall 1"].map((lines) => counts(script(lines))),
    ["001", "010", "000"],
  );
});

test("a unit's commands that wait for lnd are waiters, and its limits are systemd's", async () => {
  const unitOf = (lines: string, file = "a.service", files?: Files) =>
    readUnit({ file, text: lines.replaceAll("; ", "\n") }, beside(files));
  await assertRows(
    (lines: string) => commandsIn(unitOf(lines)),
    [
      [
        "ExecStartPre=-lncli a; ExecStartPre=date; ExecStop=lncli",
        "ExecStartPre, line 1|waiter||lncli|a",
      ],
      ["ExecStartPre=lncli a; ExecStartPre=; ExecCondition=lncli", "ExecCondition|waiter||lncli"],
      ["ExecStart=sh -c 'until lncli'", "ExecStart|waiter|sh|sh|-c|until lncli"],
      ["ExecStart=lncli a", ""],
      ["ExecStart=lnd --until", ""],
    ],
  );
  assert.match(
    unitOf("ExecStartPre=lncli 'a").unjudged?.[0]?.message ?? "",
    /^ExecStartPre has a quote that is not closed/,
  );
  const { unit } = unitOf(
    "ExecStart=lnd; Type=forking; TimeoutSec=0; StartLimitBurst=0; ExecStartPost=-a; ExecStartPost=b",
  );
  const never = Number.POSITIVE_INFINITY;
  assert.deepEqual(unit?.supervision, {
    ...{ startedWhen: "exited", startLimitMs: never, watchdogMs: never, restart: "no" },
    ...{ restartDelayMs: 100, burst: { starts: never, withinMs: 10_000 } },
    exitCodes: { clean: [], restarted: [], notRestarted: [] },
  });
  assert.deepEqual(unit.afterStart, ["ExecStartPost, line 6"]);
  const dropIn = (files?: Files) => unitOf("ExecStart=lnd", "d/a.service.d/b.conf", files).unit;
  assert.equal(dropIn(), undefined);
  assert.equal(
    dropIn({ "../a.service": "Restart=always" })?.positions.get("Restart")?.file,
    "d/a.service",
  );
});

test("a workflow's nodes have no standbys unless it turns on the election", () => {
  const stepsOf = (more: string) =>
    readWorkflow({
      file: "f",
      text: `a: {script: [${more}, until date, until lncli]}`,
    }).containers.map(({ name, standbys }) => `${name}: ${standbys}`);
  assert.deepEqual(stepsOf("lncli"), ["job a, step 3: none"]);
  assert.deepEqual(stepsOf("lnd --cluster.enable-leader-election"), ["job a, step 3: undefined"]);
});
