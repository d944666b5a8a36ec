import type { EtcdSample } from "@leaderlab/cluster-core/memory";
import { countFirst, type TimelineEvent } from "@leaderlab/cluster-core/state";
import type { DrawingInput } from "../mechanism/drawing/drawing-input.ts";
import type { LessonLane } from "../mechanism/drawing/lesson-lanes.ts";
import type { Mechanism } from "../mechanism/mechanism-view.ts";
import type { Headline } from "../view/headline.ts";
import type { TimelineLane } from "../view/lanes.ts";
import { type ClientEvent, describeActivity } from "./client-activity.ts";
import type { Roster } from "./clients/clients-input.ts";
import { type ClientsDrawing, viewClientsDrawing } from "./clients/view-clients-drawing.ts";
import type { Cast } from "./scene.ts";

/** Presents a run of a scenario's etcd clients, with each member's copy of their keys. */
export class ClientCast implements Cast {
  readonly #events: readonly ClientEvent[];
  readonly #samples: readonly EtcdSample[];
  readonly #roster: Roster;

  constructor(events: readonly TimelineEvent[], samples: readonly EtcdSample[]) {
    this.#events = events.filter((event) => "client" in event);
    this.#samples = samples;
    const requests = this.#events.filter((event) => event.kind === "etcdAsked");
    const writes = requests.filter(({ request }) => request === "put");
    this.#roster = {
      clients: requests
        .filter((event) => event === requests.find(({ client }) => client === event.client))
        .map(({ client, member }) => ({ name: client, member }))
        .sort((a, b) => a.member.localeCompare(b.member)),
      keys: [...new Set(writes.map(({ key }) => key))],
      hasLocks: requests.some(({ request }) => request === "lock"),
    };
  }

  /** Returns a lane per client and one for etcd. A client that stops gets another for its lease. */
  lanes(lanes: readonly TimelineLane[], mechanism?: Mechanism): readonly LessonLane[] {
    const clients = this.#roster.clients.flatMap(({ name }) => [
      lanes.find((lane) => lane.name === name) ?? {
        name,
        kind: "client" as const,
        spans: [],
        marks: [],
      },
      ...this.#listLeaseLanes(name, mechanism),
    ]);
    return [...clients, ...lanes.filter(({ kind }) => kind === "members")];
  }

  headline(atMs: number): Headline {
    const past = this.#events.filter((event) => event.atMs <= atMs);
    const latest = past.at(-1);
    if (latest === undefined)
      return { title: "No client has sent a request yet.", detail: "", isProblem: false };
    const { headline } = describeActivity(latest, atMs);
    const hasLostLock = past.some(
      (event) => event.kind === "lockLost" && event.client === latest.client && event !== latest,
    );
    if (!hasLostLock || (latest.kind === "etcdAnswered" && latest.isFencedOff)) return headline;
    return { ...headline, detail: "It no longer holds the lock.", isProblem: true };
  }

  /** Describes the drawing at the input's time. */
  view(input: DrawingInput): ClientsDrawing {
    const sample = this.#samples[countFirst(this.#samples, ({ atMs }) => atMs <= input.atMs) - 1];
    return viewClientsDrawing({ ...input, roster: this.#roster, replicas: sample?.replicas ?? [] });
  }

  #listLeaseLanes(name: string, mechanism: Mechanism | undefined): readonly LessonLane[] {
    const stops = this.#events.some(
      ({ client, kind }) => client === name && /^client(Killed|Paused)$/.test(kind),
    );
    if (!stops || mechanism === undefined || !this.#roster.hasLocks) return [];
    // The mechanism itself withholds whatever follows the player's present.
    const { lease, maxLeftMs } = mechanism.series(name, Number.POSITIVE_INFINITY);
    const countdown = {
      ramps: lease,
      maxLeftMs,
      keepAlives: [],
      resetLabel: "a new leader resets it",
    };
    return [{ name: "lease", kind: "countdown", spans: [], marks: [], countdown }];
  }
}
