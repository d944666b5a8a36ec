import assert from "node:assert/strict";
import { dirname } from "node:path";
import { test } from "node:test";
import { startHeldLab } from "@leaderlab/check-held-nodes";
import { kubernetesTimings, type Probe } from "@leaderlab/check-model";
import { truthTable } from "@leaderlab/check-probes";
import { probeOverTime } from "@leaderlab/check-probes/over-time";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { awaitEvent, type ClusterNode, startCluster } from "@leaderlab/cluster-core";
import { Kubelet } from "@leaderlab/cluster-core/memory";
import { RunRecord } from "../../packages/check/orchestrators/src/kubernetes/run-record.ts";
import { runExec } from "../../packages/check/probes/src/real-shell/exec-probe.ts";
import { ExecSandbox } from "../../packages/check/probes/src/real-shell/exec-sandbox.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const needed = { ...needs(parts.dash, parts.curl, parts.jq), timeout: 120_000 };
const clock = createRealClock();
const random = createSystemRandom();
const settings = { clock, random };

const right: Probe = {
  name: "right",
  role: "readiness",
  action: {
    kind: "exec",
    command: [
      "/bin/sh",
      "-c",
      "curl -s -k https://localhost:8080/v1/state | jq -r .state | grep -qx SERVER_ACTIVE",
    ],
  },
  // The timeout is long enough that machine load does not affect the result.
  timings: { ...kubernetesTimings, periodMs: 500, timeoutMs: 20_000 },
};
const naive: Probe = {
  name: "naive",
  role: "readiness",
  action: { kind: "exec", command: ["curl", "-s", "-k", "https://localhost:8080/v1/state"] },
  timings: right.timings,
};

/**
 * Probes three nodes on real sockets as a kubelet does, kills the leader, and records their
 * readiness.
 */
async function killOnSockets(probe: Probe) {
  using folder = temporaryFolder();
  await using sandbox = await ExecSandbox.open(settings);
  await using cluster = await startCluster({
    clock,
    random,
    folder: folder.path,
    // No session may expire in a stall of the machine. The test ends the leader's lease itself.
    ttl: 120,
  });
  const record = new RunRecord();
  const kubelets = new Map<string, Kubelet>();
  const turns = new Set<() => void>();
  const note = (node: ClusterNode) => {
    const isReady = kubelets.get(node.name)?.isReady === true;
    const state = node.state ?? "down";
    record.note(node.name, { atMs: clock.now(), state, isReady, shouldGetTraffic: false });
    for (const turn of turns) turn();
  };
  const turned = async (isSo: () => boolean) => {
    while (!isSo()) await new Promise<void>((resolve) => turns.add(resolve));
  };
  try {
    for (const node of cluster.nodes) {
      const kubelet = new Kubelet({
        clock,
        pickOffsetMs: (periodMs) => random.nextFloat() * periodMs,
        probes: [{ ...probe, role: "readiness" }],
        answer: async () => ({ isSuccess: (await ask(probe, node, sandbox)) === "success" }),
        control: {
          start: () => void node.start().catch(() => {}),
          stop: () => {},
          kill: () => {},
        },
        onChange: () => note(node),
      });
      kubelets.set(node.name, kubelet);
    }
    cluster.timeline.onEvent((event) => {
      if (!("node" in event)) return;
      if (event.kind === "killed" || event.kind === "exited") kubelets.get(event.node)?.onExit();
      note(cluster.node(event.node));
    });
    const leader = cluster.node("lnd-1");
    await awaitEvent(
      cluster.timeline,
      (event) => event.kind === "state" && event.state === "SERVER_ACTIVE",
    );
    await turned(() => kubelets.get(leader.name)?.isReady === true);
    const fromMs = clock.now();
    const afterSeq = cluster.timeline.events.at(-1)?.seq ?? 0;
    await leader.kill();
    await cluster.administer({ action: "revokeLease", node: leader.name });
    const next = await awaitEvent(
      cluster.timeline,
      (event) => event.kind === "state" && event.state === "SERVER_ACTIVE",
      { afterSeq },
    );
    assert.ok("node" in next);
    await turned(() => kubelets.get(next.node)?.isReady === true);
    return { next: next.node, ...record.spans(fromMs, clock.now(), ({ isReady }) => isReady) };
  } finally {
    for (const kubelet of kubelets.values()) kubelet.stop();
  }
}

async function ask(probe: Probe, node: ClusterNode, sandbox: ExecSandbox) {
  const { action, timings } = probe;
  assert.ok(action.kind === "exec");
  const isShell = action.command[0] === "/bin/sh";
  const variant = { spaces: 2 as const, ...(isShell && { shell: "dash" as const }) };
  const portOf = (address: string) => Number(address.split(":").at(-1));
  const ports = { rest: portOf(node.restAddress), rpc: portOf(node.rpcAddress) };
  const held = {
    state: "SERVER_ACTIVE" as const,
    ports,
    guises: [],
    lndDir: dirname(node.certPath),
    certificatePath: node.certPath,
    macaroonPath: node.macaroonPath,
  };
  const options = { node: held, ports, limitMs: timings.timeoutMs, variant };
  const { outcome } = await runExec(sandbox, action.command, options, settings);
  return outcome;
}

/** Runs the same scenario in simulation, using the probe's truth table. */
async function killInSimulation(probe: Probe) {
  await using lab = await startHeldLab(settings);
  // Shorten the timeout, because the states that hang are slow and are not under test here.
  const quick = { ...probe, timings: { ...probe.timings, timeoutMs: 5000 } };
  const tables = [await truthTable(quick, lab, { ...settings, contract: "serving" })];
  const container = { name: "lnd", probes: [probe] };
  const [verdict] = await probeOverTime(container, {
    contract: "serving",
    tables,
    scenarios: ["kill"],
  });
  const several = verdict?.measures.find(({ name }) => name === "more than one ready")?.value;
  return { holds: verdict?.holds, several };
}

test(
  "a correct probe: on real sockets as in simulation, the next leader turns ready, and never two at a time",
  needed,
  async () => {
    const [live, simulated] = await Promise.all([killOnSockets(right), killInSimulation(right)]);
    assert.deepEqual(simulated, { holds: true, several: 0 });
    assert.equal(live.severalMs, 0);
    assert.ok(live.noneMs > 0, "until the next leader served");
  },
);

test(
  "a status-only probe: on real sockets as in simulation, standbys are ready too",
  needed,
  async () => {
    const [live, simulated] = await Promise.all([killOnSockets(naive), killInSimulation(naive)]);
    assert.equal(simulated.holds, false);
    assert.ok((simulated.several ?? 0) > 0);
    assert.ok(live.severalMs > 0);
  },
);
