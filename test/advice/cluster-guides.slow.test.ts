/** Edits the recommended deployments against the cluster guides, and expects `check` to name the cause. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { formatReports } from "@leaderlab/check-report";
import { checkStrictly, type Files, readProjectFile, run, twoHosts } from "./run-on-files.ts";

const manifest = { "lnd.yaml": run("generate", "kubernetes") };

function edit(files: Files, from: string | RegExp, to: string): Files {
  const edited = Object.entries(files).map(([path, text]) => [path, text.replace(from, to)]);
  assert.notDeepEqual(Object.fromEntries(edited), files, `nothing matches ${from}`);
  return Object.fromEntries(edited);
}

const addToUnit = (line: string) => edit(twoHosts, /^Restart=always/m, `${line}\n$&`);
const addToConf = (line: string) => edit(twoHosts, /^rpclisten=/m, `${line}\n$&`);
const addPreStop = (script: string) =>
  edit(
    manifest,
    "        readinessProbe:",
    `        lifecycle: { preStop: { exec: { command: [sh, -c, "${script}"] } } }\n$&`,
  );

test("the example for two hosts is made of the guide's files", () => {
  for (const name of ["lnd.conf", "lnd.service", "watchdog.env"]) {
    const text = readProjectFile(`examples/cluster/${name}`);
    const second = text
      .replace("=lnd-1", "=lnd-2")
      .replace("//lnd_1", "//lnd_2")
      .replace("host=10.0.0.6", "host=10.0.0.7");
    assert.deepEqual([twoHosts[`lnd-1/${name}`], twoHosts[`lnd-2/${name}`]], [text, second]);
  }
  const nodes = ["--node=lnd-1=10.0.0.1", "--node=lnd-2=10.0.0.2"];
  assert.equal(twoHosts["haproxy.cfg"], run("generate", "haproxy", ...nodes));
});

for (const [name, files, expected] of [
  ["no watchdog", edit(twoHosts, "=/usr/local/bin/watchdog.sh ", "="), /^error ROUTE009/],
  [
    "no watchdog in a pod",
    edit(manifest, "[bash, /scripts/watchdog.sh, lnd]", "[lnd]"),
    /ROUTE009/,
  ],
  ["no Job", edit(manifest, /apiVersion: batch.*/s, ""), /runs logins.sql and fence.sql/],
  ["a Job without the logins", edit(manifest, /.*--file=\S+logins.*\n/, ""), /runs logins.sql:/],
  [
    "lncli stop",
    addToUnit("ExecStop=/usr/local/bin/lncli --network=signet stop"),
    /^error START011/,
  ],
  [
    "a stop over REST",
    addToUnit("ExecStop=/usr/bin/curl -sk -X POST -d {} https://localhost:8080/v1/stop"),
    /^error START011/,
  ],
  [
    "a stop over gRPC",
    addPreStop("grpcurl -insecure localhost:10009 lnrpc.Lightning/StopDaemon"),
    /^error START011/,
  ],
  ["an unread ExecStop", addToUnit("ExecStop=/opt/stop-lnd"), /^not judged: .*ExecStop runs/],
  ["a signal to lnd", addPreStop("pkill lnd"), /^error START011/],
  ["the default KillMode", edit(twoHosts, "KillMode=mixed", ""), /START011.*control-group/],
  ["nolisten", edit(twoHosts, /^listen=.*/m, "nolisten=true"), /START011: with nolisten/],
  ["one etcd member", edit(twoHosts, /,https:.*:2379/, ""), /ROUTE003.*only one address/],
  [
    "one etcd member in two spellings",
    edit(twoHosts, /=https:\/\/([\d.]+:2379),.*/, "=https://$1,$1/"),
    /ROUTE003.*only one address/,
  ],
  [
    "renamed pods",
    edit(manifest, /(StatefulSet\nmetadata:\n {2}name: )/, "$1prod-"),
    /ROUTE007.* prod-lnd-0 /,
  ],
  ["more pods", edit(manifest, "replicas: 3", "replicas: 7"), /ROUTE007.* lnd-3 is not registered/],
  ["two peer addresses", addToConf("listen=localhost"), /^error START006.*elected/],
  ["two peer wildcards", addToConf("listen=[::]:9735"), /^error START006.*elected/],
  ["two gRPC addresses", addToConf("rpclisten=localhost:10009"), /^error START006.*at startup/],
  ["one port for two APIs", addToConf("restlisten=0.0.0.0:10009"), /^error START006/],
  [
    "a timing without the election",
    { "lnd.conf": "cluster.id=a\n" },
    /ROUTE003.*enable-leader-election/,
  ],
  [
    "a start through tmux",
    { "a.service": "[Service]\nExecStart=/usr/bin/tmux new -d 'lnd --configfile=/a'\n" },
    /whether this unit starts lnd/,
  ],
  [
    "a start through an unread script",
    { "lnd.service": "[Service]\nExecStart=/opt/run\n" },
    /whether this unit starts lnd/,
  ],
  [
    "a tab in a Compose file",
    { ...twoHosts, "compose.yaml": "services:\n  lnd:\n\tbuild: .\n" },
    /^not judged: .*compose.yaml/,
  ],
] as const)
  test(`check names the cause: ${name}`, async () => {
    const { lines } = await checkStrictly(files);
    assert.ok(
      lines.some((line) => expected.test(line)),
      lines.join("\n"),
    );
  });

for (const [name, files] of [
  ["two hosts", twoHosts],
  ["the manifest", manifest],
  ["more pods, with their logins", edit(manifest, /(replicas: "?)3/g, "$14")],
  ["a signal to the watchdog", addToUnit("ExecStop=/bin/kill $MAINPID")],
  [
    "a unit that backs up lnd's database",
    { ...twoHosts, "backup.service": "[Service]\nExecStart=/usr/bin/pg_dump -f /a.sql lnd\n" },
  ],
  ["a hook that only reads the state", addPreStop("curl -sk https://localhost:8080/v1/state")],
  ["a hook that only waits", addPreStop("sleep 1")],
  ["gRPC on IPv6 too", addToConf("rpclisten=[::]:10009")],
  ["a repeated address", addToConf("listen=0.0.0.0:9735")],
] as const)
  test(`check finds nothing: ${name}`, async () => {
    assert.deepEqual((await checkStrictly(files)).lines, []);
  });

test("a node that systemd's watchdog kills is not also blamed on its restart policy", async () => {
  const { lines } = await checkStrictly(addToUnit("WatchdogSec=120"));
  assert.deepEqual([...new Set(lines.map((line) => line.split(":")[0]))], ["error START004"]);
});

test("a failover is marked as failed only in a report that fails", async () => {
  const files = edit(
    manifest,
    /(name: lnd-dir\n +)emptyDir: \{\}/,
    "$1persistentVolumeClaim: { claimName: a }",
  );
  const { reports } = await checkStrictly(files);
  assert.match(
    formatReports(reports, "table", { isBrief: true }),
    /! +a failover .*, if they run on the same machine/,
  );
});

test("every format for people names what no rule covers", async () => {
  const { reports } = await checkStrictly(manifest);
  for (const [format, context] of [
    ["table", { isBrief: true }],
    ["table", {}],
    ["markdown", {}],
    ["html", {}],
  ] as const)
    assert.match(
      formatReports(reports, format, context),
      /for a new node.*synchronous replicas.*fence.{1,6}s SQL has been run/s,
      format,
    );
});
