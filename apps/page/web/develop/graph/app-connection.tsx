import type { LabCall } from "@leaderlab/lnd-sim";
import { findAppCall } from "../../../src/develop/describe-service.ts";
import type { StandbyBox } from "../../../src/develop/graph/cluster-instances.ts";
import type { Point } from "../../../src/develop/graph/geometry.ts";
import type { GraphFrame } from "../../../src/develop/graph/graph-frame.ts";
import { classes } from "../../ui/classes.ts";
import { useLab } from "../use-lab.ts";
import { NamedBox } from "./graph-node.tsx";

interface AppConnectionProps {
  readonly frame: GraphFrame;
  readonly standbys: readonly StandbyBox[];
}

/** The app and its way to its node. In a cluster, that includes the proxy and the standbys. */
export function AppConnection({ frame, standbys }: AppConnectionProps) {
  const lab = useLab();
  const { isOffline, appConnection } = lab;
  const { app, proxy, anchor, isUpright } = frame;
  const call = findAppCall<LabCall>(lab);
  const front = proxy ?? app;
  const wireTo = ({ x, y }: Point) => {
    const isBeside = isUpright && x !== front.x;
    return `M${front.x} ${front.y}${isBeside ? "h52" : ""}V${y}H${x}`;
  };
  // Without a proxy, the app stays with its instance, even when that is no longer the leader.
  const target = standbys.find(({ name }) => name === appConnection?.name) ?? anchor;
  const isAbove = isUpright && proxy === undefined;
  const label = isAbove ? { x: app.x - 24, y: app.y + 40 } : { x: app.x + 66, y: app.y - 8 };
  return (
    <g class={classes("app", call && "connected")}>
      {proxy && !isOffline && <path class="spare" d={standbys.map(wireTo).join("")} />}
      <path class="used" d={`M${app.x} ${app.y}H${front.x}${wireTo(target)}`} />
      {call && <text {...label}>{call.transport === "rest" ? "REST" : "gRPC"}</text>}
      <NamedBox box={app} name="your app" />
      {proxy && <NamedBox box={proxy} name="proxy" />}
      {!isOffline &&
        standbys.map((box) => (
          <g key={box.name} class={classes("standby", box.isProblem && "bad")}>
            <NamedBox box={box} name={box.text} />
          </g>
        ))}
    </g>
  );
}
