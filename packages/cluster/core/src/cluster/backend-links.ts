import type { Clock, Random } from "@leaderlab/clock";
import { createFaultBoard, createLinkShorthand } from "@leaderlab/cluster-faults";
import { createLinkOnlyTargets, LinkRegistry } from "@leaderlab/cluster-faults/links";
import { observeWindows } from "../invariants/windows.ts";
import { ProgramLinks } from "../runtimes/sockets/program-links.ts";
import { createTimeline } from "../timeline/timeline.ts";
import type { Cluster } from "./cluster-api.ts";

/** Links from programs to a server that the lab does not control. Each is named `NAME:backend`. */
export type BackendLinks = Pick<
  Cluster,
  "timeline" | "fault" | "link" | "openProgramLink" | "stop"
>;

/** Options of `createBackendLinks`. */
export interface BackendLinksOptions {
  /** The server's `HOST:PORT`. */
  readonly address: string;
  readonly clock: Clock;
  readonly random: Random;
}

/** Gives programs their own links to any TCP server, with the faults and the timeline of a cluster. */
export function createBackendLinks({ address, clock, random }: BackendLinksOptions): BackendLinks {
  const timeline = createTimeline(clock);
  const windows = observeWindows(timeline, clock);
  const registry = new LinkRegistry();
  const programLinks = new ProgramLinks({ clock, random, registry, server: "backend" });
  const faults = createFaultBoard({
    targets: createLinkOnlyTargets(registry),
    clock,
    onChange: ({ kind, fault: { id, spec } }) =>
      timeline.append(kind === "faultInjected" ? { kind, fault: id, spec } : { kind, fault: id }),
  });
  return {
    timeline,
    fault: faults.inject,
    link: (from, to) => createLinkShorthand(from, to, faults.inject),
    openProgramLink: (name) => programLinks.open(name, [{ address, isTls: false }]),
    async stop() {
      windows.stop();
      await registry.stop();
      await faults.undoAll();
    },
  };
}
