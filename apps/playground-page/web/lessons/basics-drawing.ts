import { basicsDowntimeSeconds, basicsSteps, basicsTtlSeconds } from "../../src/course/basics.ts";
import type { KeyView, ProcessView } from "../../src/scene/scene.ts";
import { make, type PageChild } from "../dom/elements.ts";
import { drawKeyBox } from "../drawing/key-box.ts";
import { drawCross } from "../drawing/link-icons.ts";
import { drawProcess } from "../drawing/process-box.ts";

const columns = [8, 212] as const;
const columnWidth = 180;
const centres = columns.map((x) => x + columnWidth / 2);

/** Draws a step of lesson 0. `downSeconds` is the time since the crash, from the fourth step on. */
export function drawBasics(step: number, downSeconds: number): Element {
  const hasCrashed = step >= 3;
  const hasFailedOver = hasCrashed && downSeconds >= basicsDowntimeSeconds;
  const leader = { appearance: "leads", caption: step === 0 ? "Serving" : "Leader" } as const;
  const servers: readonly Pick<ProcessView, "appearance" | "caption">[] = [
    hasCrashed ? { appearance: "dead", caption: "Crashed" } : leader,
    hasFailedOver ? leader : { appearance: "waits", caption: "Standby" },
  ];
  const centred = { x: 200, "text-anchor": "middle" };
  return make(
    "svg",
    {
      viewBox: "0 0 400 410",
      role: "img",
      "aria-label": basicsSteps[step]?.description,
      class: step < 2 && "before-keys",
    },
    ...servers.slice(0, step + 1).flatMap((server, index) => [
      drawRoute(index, server.appearance === "leads", index === 0 && hasCrashed && !hasFailedOver),
      step >= 2 &&
        make("path", {
          d: `M${centres[index]} 204v52`,
          class: server.appearance === "dead" ? "wire dead" : "wire",
        }),
      drawProcess(
        { ...server, name: `lnd-${index + 1}`, isPartitioned: false },
        { x: columns[index] ?? 0, y: 128, width: columnWidth, height: 76 },
      ),
    ]),
    make("rect", { x: 145, y: 10, width: 110, height: 46, rx: 10, class: "box" }),
    make("text", { ...centred, y: 39, class: "strong" }, "customers"),
    step === 1 &&
      make("rect", { x: 1, y: 244, width: 398, height: 118, rx: 10, class: "key none" }),
    step === 1 && make("text", { ...centred, y: 308, class: "quiet" }, "Who picks the leader?"),
    ...(step >= 2 ? drawEtcd(hasCrashed ? downSeconds : undefined) : []),
    ...drawRequests(hasCrashed ? downSeconds : 0),
  );
}

function drawRoute(index: number, isUsed: boolean, isFailing: boolean): Element {
  const x = centres[index] ?? 0;
  const endY = isFailing ? 104 : isUsed ? 114 : 128;
  return make(
    "g",
    { class: isFailing && "no-service" },
    make("path", {
      d: `M200 56C200 96 ${x} 72 ${x} ${endY}`,
      class: isUsed || isFailing ? "way used" : "way",
    }),
    isUsed && make("path", { d: `M${x - 9} 112h18l-9 16z`, class: "arrow" }),
    isFailing && drawCross({ x, y: 115 }, 7),
    isFailing && make("text", { x: 30, y: 86, class: "bad strong" }, "errors"),
  );
}

/** Draws etcd with both keys. Leases appear with the crash. */
function drawEtcd(downSeconds: number | undefined): readonly PageChild[] {
  const lease = (leftSeconds: number, isExpiring: boolean) =>
    downSeconds === undefined
      ? { isExpiring: false }
      : {
          caption: `lease: ${Math.ceil(leftSeconds)} s left`,
          fraction: leftSeconds / basicsTtlSeconds,
          isExpiring,
        };
  const leftSeconds = basicsDowntimeSeconds - (downSeconds ?? 0);
  const isExpired = leftSeconds <= 0;
  const keys: readonly KeyView[] = [
    isExpired
      ? { owner: "lnd-1", position: 0, caption: "its lease expired", isExpiring: false }
      : { owner: "lnd-1", position: 1, caption: "oldest key", ...lease(leftSeconds, true) },
    // lnd-2 renews its lease every three seconds.
    {
      owner: "lnd-2",
      position: isExpired ? 1 : 2,
      caption: "newer key",
      ...lease(basicsTtlSeconds - (((downSeconds ?? 0) + 1) % 3), false),
    },
  ];
  return [
    make("rect", { x: 1, y: 244, width: 398, height: 118, rx: 10, class: "etcd-ground" }),
    ...keys.map((key, index) =>
      drawKeyBox(key, { x: columns[index] ?? 0, y: 250, width: columnWidth, height: 82 }),
    ),
    make("text", { x: 200, y: 351, "text-anchor": "middle" }, "etcd: the oldest key wins"),
  ];
}

/** Draws the recent requests as ticks, which the downtime pushes to the left. */
function drawRequests(downSeconds: number): readonly PageChild[] {
  const [left, right, pixelsPerSecond] = [80, 396, 22];
  const end = right - (downSeconds >= basicsDowntimeSeconds ? 50 : 0);
  const start = end - downSeconds * pixelsPerSecond;
  const ticks = Array.from({ length: 36 }, (_, index) => left + index * 9).filter(
    (x) => downSeconds === 0 || x < start - 2 || x > end + 2,
  );
  return [
    make("text", { x: 2, y: 394, class: "quiet" }, "requests"),
    make("path", { d: ticks.map((x) => `M${x} 383v13`).join(""), class: "mark good" }),
    downSeconds > 0 &&
      make(
        "g",
        { class: "outage" },
        make("rect", { x: start, y: 375, width: end - start, height: 29, rx: 4 }),
        end - start > 116 &&
          make(
            "text",
            { x: start + 9, y: 395, class: "on" },
            `downtime: ${Math.floor(downSeconds)} s`,
          ),
      ),
  ];
}
