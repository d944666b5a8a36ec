import { findLinkCut, type NodeState } from "@leaderlab/cluster-core/state";
import { useEffect, useState } from "preact/hooks";
import { afterFrames } from "../ui/frames.ts";
import type { StateReading } from "./run-source.ts";
import type { RunView } from "./use-run.ts";

const refreshMs = 1000;

/** What a client gets from a node's /v1/state. A live lab is asked, and other runs go by events. */
export function StateReply({ view: { run, state }, node }: { view: RunView; node: NodeState }) {
  const [reading, setReading] = useState<StateReading | "unknown">();
  const isAsked = run.canAct && run.readState !== undefined;
  useEffect(() => {
    if (!isAsked) return undefined;
    let isCurrent = true;
    let cancel = () => {};
    const ask = async () => {
      const next = await run.readState?.(node.name).catch(() => "unknown" as const);
      if (!isCurrent) return;
      setReading(next);
      cancel = afterFrames(refreshMs, ask);
    };
    void ask();
    return () => {
      isCurrent = false;
      cancel();
      setReading(undefined);
    };
  }, [isAsked, node.name, node.state, node.isPaused, state.faults]);
  if (isAsked) return typeof reading === "object" ? describe(reading) : (reading ?? "asking …");
  const cut = findLinkCut(state, "client", node.name);
  const hangs = node.isPaused || cut === "blackhole";
  return describe(hangs ? { state: null, failure: "timeout" } : { state: cut ? null : node.state });
}

function describe({ state, failure }: StateReading): string {
  if (state !== null) return JSON.stringify({ state });
  return failure === "timeout" ? "no response (times out)" : "no response";
}
