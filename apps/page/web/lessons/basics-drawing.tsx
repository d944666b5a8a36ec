import { Fragment } from "preact";
import { basicsDowntimeSeconds, basicsSteps, basicsTtlSeconds } from "../../src/course/basics.ts";
import type { KeyView, ProcessView } from "../../src/scene/scene.ts";
import { Cross } from "../drawing/icons.tsx";
import { KeyBox } from "../drawing/key-box.tsx";
import { ProcessBox } from "../drawing/process-box.tsx";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";

const columnWidth = 180;
const getColumn = (index: number) => ({ x: 8 + 204 * index, width: columnWidth });
const etcdBox = { x: 1, y: 244, width: 398, height: 118, rx: 10 };

/** A step of lesson 0. `downSeconds` is the time since the crash, from the fourth step on. */
export function BasicsDrawing({ step, downSeconds }: { step: number; downSeconds: number }) {
  const hasCrashed = step >= 3;
  const hasFailedOver = hasCrashed && downSeconds >= basicsDowntimeSeconds;
  const leader = { appearance: "leads", caption: step === 0 ? "Serving" : "Leader" } as const;
  const servers: readonly Omit<ProcessView, "isPartitioned">[] = [
    { name: "lnd-1", ...(hasCrashed ? { appearance: "dead", caption: "Crashed" } : leader) },
    { name: "lnd-2", ...(hasFailedOver ? leader : { appearance: "waits", caption: "Standby" }) },
  ];
  return (
    <svg
      viewBox="0 0 400 410"
      role="img"
      aria-label={basicsSteps[step]?.description}
      class={classes(step < 2 && "before-keys")}
    >
      {servers.slice(0, step + 1).map((server, index) => {
        const box = { ...getColumn(index), y: 128, height: 76 };
        const x = box.x + columnWidth / 2;
        const isDead = server.appearance === "dead";
        return (
          <Fragment key={server.name}>
            <Way
              x={x}
              isUsed={server.appearance === "leads"}
              isFailing={isDead && !hasFailedOver}
            />
            {step >= 2 && <path d={`M${x} 204v52`} class={isDead ? "wire dead" : "wire"} />}
            <ProcessBox process={{ ...server, isPartitioned: false }} box={box} />
          </Fragment>
        );
      })}
      <rect x={145} y={10} width={110} height={46} rx={10} class="box" />
      <Label x={200} y={39} at="middle" class="strong" text="customers" />
      {step === 1 && <rect {...etcdBox} class="key none" />}
      {step === 1 && (
        <Label x={200} y={308} at="middle" class="quiet" text="Who picks the leader?" />
      )}
      {step >= 2 && <Keys downSeconds={hasCrashed ? downSeconds : undefined} />}
      <Requests downSeconds={hasCrashed ? downSeconds : 0} />
    </svg>
  );
}

function Way({ x, isUsed, isFailing }: { x: number; isUsed: boolean; isFailing: boolean }) {
  const endY = isFailing ? 104 : isUsed ? 114 : 128;
  return (
    <g class={classes(isFailing && "no-service")}>
      <path
        d={`M200 56C200 96 ${x} 72 ${x} ${endY}`}
        class={isUsed || isFailing ? "way used" : "way"}
      />
      {isUsed && <path d={`M${x - 9} 112h18l-9 16z`} class="arrow" />}
      {isFailing && <Cross x={x} y={115} size={7} />}
      {isFailing && <Label x={30} y={86} class="bad strong" text="errors" />}
    </g>
  );
}

/** etcd with both keys. Leases appear with the crash. */
function Keys({ downSeconds }: { downSeconds: number | undefined }) {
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
  return (
    <>
      <rect {...etcdBox} class="etcd-ground" />
      {keys.map((key, index) => (
        <KeyBox key={key.owner} view={key} box={{ ...getColumn(index), y: 253, height: 76 }} />
      ))}
      <Label x={200} y={351} at="middle" text="etcd: the oldest key wins" />
    </>
  );
}

/** The recent requests as ticks, which the downtime pushes to the left. */
function Requests({ downSeconds }: { downSeconds: number }) {
  const [left, right, pixelsPerSecond] = [80, 396, 22];
  const end = right - (downSeconds >= basicsDowntimeSeconds ? 50 : 0);
  const start = end - downSeconds * pixelsPerSecond;
  const ticks = Array.from({ length: 36 }, (_, index) => left + index * 9).filter(
    (x) => downSeconds === 0 || x < start - 2 || x > end + 2,
  );
  return (
    <>
      <Label x={2} y={394} class="quiet" text="requests" />
      <path d={ticks.map((x) => `M${x} 383v13`).join("")} class="mark good" />
      {downSeconds > 0 && (
        <g class="outage">
          <rect x={start} y={375} width={end - start} height={29} rx={4} />
          {end - start > 116 && (
            <Label
              x={start + 9}
              y={395}
              class="on"
              text={`downtime: ${Math.floor(downSeconds)} s`}
            />
          )}
        </g>
      )}
    </>
  );
}
