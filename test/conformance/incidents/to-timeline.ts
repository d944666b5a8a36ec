import { createVirtualClock } from "@leaderlab/clock";
import type { FinishedRun } from "@leaderlab/experiments/comparison";
import type { ParsedScenario } from "@leaderlab/experiments/scenarios";
import { observeWindows } from "../../../packages/cluster/core/src/invariants/windows.ts";
import { createTimeline } from "../../../packages/cluster/core/src/timeline/timeline.ts";
import type { EventBody } from "../../../packages/cluster/core/src/timeline/timeline-event.ts";
import type { RecordedEvent, Run } from "./recordings.ts";

/**
 * Converts a recording to a timeline that begins with its first step. At that time, lnd-1 serves and
 * the other nodes wait in order. Lease IDs were not recorded, so the leases are numbered. Throws on
 * anything that it cannot convert.
 */
export function toTimeline(run: Run, scenario: ParsedScenario): FinishedRun {
  const converter = new Converter();
  const end = run.findIndex(({ kind }) => kind === "end");
  const timed = [
    ...converter.setUp(scenario).map((body) => ({ t: 0, body })),
    ...run.slice(0, end).flatMap((event) => converter.convert(event)),
  ].toSorted((a, b) => a.t - b.t);
  let nowMs = 0;
  const clock = { ...createVirtualClock(), now: () => nowMs, unixNow: () => nowMs };
  const timeline = createTimeline(clock);
  observeWindows(timeline, clock);
  for (const { t, body } of timed) {
    nowMs = toMs(t);
    timeline.append(body);
  }
  return { events: timeline.events, endMs: toMs(run[end]?.t ?? Number.NaN) };
}

const toMs = (seconds: number) => Math.round(seconds * 1000);

class Converter {
  /** The latest lease of each node. */
  readonly #leases = new Map<string, string>();
  /** The nodes that have exited, and whose resignation is not known to have failed. */
  readonly #mayHaveResigned = new Set<string>();
  readonly #failedResignations = new Set<string>();
  #keys: readonly string[] = [];
  #leaseCount = 0;
  #callCount = 0;

  setUp({ nodes, etcdMembers = 1, steps }: ParsedScenario): readonly EventBody[] {
    const members = Array.from({ length: etcdMembers }, (_, index) => `etcd-${index + 1}`);
    const leader = steps.find(({ moveLeader }) => moveLeader !== undefined)?.moveLeader ?? null;
    this.#keys = Array.from({ length: nodes }, (_, index) => `lnd-${index + 1}`);
    return [
      ...(etcdMembers === 1 ? [] : members).flatMap((member): EventBody[] => [
        { kind: "memberStarted", member, endpoint: "" },
        { kind: "memberFollows", member, leader, term: 0 },
      ]),
      { kind: "etcdStarted", endpoint: "" },
      ...this.#keys.flatMap((node, index): EventBody[] => [
        { kind: "nodeStarted", node, ...(etcdMembers > 1 && { member: `etcd-${index + 1}` }) },
        ...this.#join(node),
      ]),
      { kind: "elected", node: "lnd-1", lease: this.#leases.get("lnd-1") ?? "" },
      { kind: "state", node: "lnd-1", state: "SERVER_ACTIVE" },
    ];
  }

  convert(event: RecordedEvent): readonly { readonly t: number; readonly body: EventBody }[] {
    const { t, kind, node = "", method, result = "", took = 0 } = event;
    if (kind !== "call") return this.#convertChange(event).map((body) => ({ t, body }));
    const code = result === "ok" ? "OK" : "UNKNOWN";
    if (code !== "OK" && !result.startsWith("2: ")) throw new Error(`Unknown result: ${result}`);
    const call = { node, method: method as "GetInfo" | "AddInvoice", call: ++this.#callCount };
    return [
      { t, body: { kind: "callSent", ...call } },
      { t: t + took, body: { kind: "callEnded", ...call, code, tookMs: toMs(took) } },
    ];
  }

  #convertChange(event: RecordedEvent): readonly EventBody[] {
    const { kind, node = "", state, code } = event;
    switch (kind) {
      case "step":
        return convertStep(event.step ?? "");
      case "keys":
        return this.#convertKeys(event.nodes ?? []);
      case "started":
        return [{ kind: "nodeStarted", node }];
      case "elected":
        return [{ kind, node, lease: this.#leases.get(node) ?? "" }];
      case "leadershipLost":
        return [{ kind, node }];
      case "state":
        return state === "down" || state === "silent" ? [] : [{ kind, node, state } as EventBody];
      case "exited":
        if (!this.#failedResignations.delete(node)) this.#mayHaveResigned.add(node);
        // Polling does not show the exit code, so the event may lack it.
        return [{ kind, node, ...(code !== undefined && { code }) } as EventBody];
      case "resignFailed":
        this.#failedResignations.add(node);
        return [];
      case "resigning":
        return [];
      default:
        throw new Error(`Unknown kind of event: ${kind}`);
    }
  }

  /** A key that goes with its node's exit was resigned. Any other key's lease has expired. */
  #convertKeys(keys: readonly string[]): readonly EventBody[] {
    if (new Set(keys).size < keys.length) throw new Error(`A node has two keys: ${keys.join()}`);
    const removed = this.#keys.filter((node) => !keys.includes(node));
    const added = keys.filter((node) => !this.#keys.includes(node));
    const removals = removed.map(
      (node): EventBody =>
        this.#mayHaveResigned.has(node)
          ? { kind: "resigned", node }
          : { kind: "leaseExpired", node, lease: this.#leases.get(node) ?? "" },
    );
    this.#keys = keys;
    this.#mayHaveResigned.clear();
    return [...removals, ...added.flatMap((node) => this.#join(node))];
  }

  #join(node: string): readonly EventBody[] {
    const lease = (++this.#leaseCount).toString(16);
    this.#leases.set(node, lease);
    return [
      { kind: "campaigning", node, lease },
      { kind: "queued", node, lease },
    ];
  }
}

function convertStep(step: string): readonly EventBody[] {
  const [verb, name = "", argument] = step.split(" ");
  const fault = "fault-1";
  if (verb === "pause") return [{ kind: "paused", node: name }];
  if (verb === "resume") return [{ kind: "resumed", node: name }];
  if (verb === "term" && name.startsWith("lnd-")) return [{ kind: "stopping", node: name }];
  if (verb === "kill" && name.startsWith("etcd-")) return [{ kind: "memberStopped", member: name }];
  if (verb === "fault" && argument === "blackhole") {
    return [{ kind: "faultInjected", fault, spec: { kind: argument, link: `${name}:etcd` } }];
  }
  if (step === "kill etcd") {
    return [
      { kind: "faultInjected", fault, spec: { kind: "etcdDown" } },
      { kind: "etcdStopped", endpoint: "" },
    ];
  }
  if (step !== "start etcd") throw new Error(`Unknown step: ${step}`);
  return [
    { kind: "etcdStarted", endpoint: "" },
    { kind: "faultUndone", fault },
  ];
}
