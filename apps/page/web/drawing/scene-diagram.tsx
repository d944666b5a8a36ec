import { type ClusterState, viewMembers } from "@leaderlab/cluster-core/state";
import { useState } from "preact/hooks";
import type { ProcessView, Scene } from "../../src/scene/scene.ts";
import { type Box, layOutScene, type SceneLayout } from "../../src/scene/scene-layout.ts";
import { viewMemberLinks } from "../../src/view/member-links.ts";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import { type Size, useWindowSize } from "../ui/use-size.ts";
import { asLinkButton, type DiagramControls } from "./diagram-controls.ts";
import { DiagramFrame, type DiagramOptions } from "./diagram-frame.tsx";
import { Cross, type Point, Scissors } from "./icons.tsx";
import { KeyBox } from "./key-box.tsx";
import { type LinkPath, MemberBox, MemberWire, QuorumStatus } from "./members.tsx";
import { ProcessBox } from "./process-box.tsx";

type Line = readonly [start: Point, end: Point];

interface SceneDiagramProps {
  readonly scene: Scene;
  readonly state: ClusterState;
  readonly controls: DiagramControls;
}

/** The width in pixels below which the stores go under the processes, as on a phone. */
const minFullWidth = 880;

/** Any processes, the members or backend that they talk to, and their keys. */
export function SceneDiagram({ scene, state, controls }: SceneDiagramProps) {
  const { processes, stores, keys, status } = scene;
  const [size, setSize] = useState<Size>();
  const viewport = useWindowSize();
  const isNarrow = (size ?? viewport).width < minFullWidth;
  const options = { ...controls, isNarrow };
  const layout = layOutScene(scene, isNarrow);
  const findStore = (name?: string) =>
    layout.stores[stores.findIndex((store) => store.name === name)];
  const hasKeysTitle = keys !== undefined && (!isNarrow || stores.length === 0);
  return (
    <DiagramFrame drawing={layout} onResize={setSize}>
      <rect {...layout.background} rx={10} class="etcd-ground" />
      <ColumnTitle boxes={layout.processes} text={scene.processesTitle} />
      <ColumnTitle boxes={layout.stores} text={scene.storesTitle} />
      {hasKeysTitle && <ColumnTitle boxes={layout.keys} text={keys.title} />}
      {status && (
        <QuorumStatus
          x={isNarrow ? 2 : layout.background.x + 14}
          y={layout.height - (isNarrow ? 34 : 16)}
          status={status}
          isNarrow={isNarrow}
        />
      )}
      <SharedWork scene={scene} layout={layout} />
      {processes.map((process, index) => {
        const end =
          (process.member ? findStore(process.member) : layout.stores[0]) ?? layout.keys[index];
        const line = end && connect(layout.processes[index] as Box, end);
        return (
          line && <ProcessLink key={process.name} process={process} line={line} options={options} />
        );
      })}
      {viewMemberLinks(state, viewMembers(state)).map((link) => {
        const [from, to] = link.ends.map(findStore);
        const path = from && to && toPath(connect(from, to));
        return path && <MemberWire key={link.name} link={link} path={path} options={options} />;
      })}
      {processes.map((process, index) => (
        <ProcessBox
          key={process.name}
          process={process}
          box={layout.processes[index] as Box}
          selection={options}
        />
      ))}
      {stores.map((store, index) => (
        <MemberBox
          key={store.name}
          member={store}
          box={layout.stores[index] as Box}
          options={options}
        />
      ))}
      {keys?.rows.map(
        (key, row) => key && <KeyBox key={row} view={key} box={layout.keys[row] as Box} />,
      )}
    </DiagramFrame>
  );
}

/** Returns a line between the facing edges of two boxes. */
function connect(from: Box, to: Box): Line {
  if (from.x > to.x || (from.x === to.x && from.y > to.y)) {
    const [start, end] = connect(to, from);
    return [end, start];
  }
  if (from.x === to.x) {
    const x = from.x + from.width / 4;
    return [
      { x, y: from.y + from.height },
      { x, y: to.y },
    ];
  }
  const start = { x: from.x + from.width, y: from.y + from.height / 2 };
  // Keep the line level where possible, and otherwise end it near the closest corner.
  const y = Math.min(Math.max(start.y, to.y + 20), to.y + to.height - 20);
  return [start, { x: to.x, y }];
}

function toPath([start, end]: Line): LinkPath {
  const middle = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 };
  return { d: `M${start.x} ${start.y}L${end.x} ${end.y}`, middle };
}

function ProcessLink(props: { process: ProcessView; line: Line; options: DiagramOptions }) {
  const { process, options } = props;
  const { appearance, isPartitioned, hasNoLink } = process;
  const { d, middle } = toPath(props.line);
  const onLink = hasNoLink ? undefined : options.onLink;
  const isSilent = appearance === "dead" || (hasNoLink && appearance === "stranded");
  return (
    <g
      {...asLinkButton({ ends: [process.name, "etcd"], isPartitioned }, onLink)}
      class={classes("link", !onLink && "idle")}
    >
      <circle cx={middle.x} cy={middle.y} r={22} class="target" />
      <path d={d} class={isPartitioned ? "wire cut" : classes("wire", isSilent && "dead")} />
      {isPartitioned && <circle cx={middle.x} cy={middle.y} r={16} class="gap outside" />}
      {isPartitioned ? <Cross {...middle} /> : onLink && <Scissors {...middle} />}
      {isPartitioned && !options.isNarrow && (
        <Label
          x={middle.x}
          y={middle.y - 20}
          at="middle"
          class="bad small strong"
          text="partitioned"
        />
      )}
    </g>
  );
}

/** The shared work, with an arrow from each process that is doing it. */
function SharedWork({ scene: { work, processes }, layout }: { scene: Scene; layout: SceneLayout }) {
  const box = layout.work;
  if (work === undefined || box === undefined) return null;
  const middleX = box.x + box.width / 2;
  return (
    <>
      {processes.map(({ name, appearance }, index) => {
        if (appearance !== "leads" && appearance !== "keyless") return null;
        const from = layout.processes[index] as Box;
        const y = box.y + ((index + 0.5) * box.height) / processes.length;
        const tipX = box.x + box.width;
        const sourceY = from.y + from.height / 2;
        const d = `M${from.x} ${sourceY}C${from.x - 50} ${sourceY} ${tipX + 60} ${y} ${tipX + 12} ${y}`;
        return (
          <g key={name} class={classes(appearance === "keyless" && "intruder")}>
            <path d={d} class="way used" />
            <path d={`M${tipX} ${y}l16 -8v16z`} class="arrow" />
          </g>
        );
      })}
      <g class={classes(work.isProblem && "conflict")}>
        <rect {...box} rx={9} class="box" />
        <Label x={middleX} y={box.y + 28} at="middle" class="strong" text="the job" />
        <Label x={middleX} y={box.y + 50} at="middle" class="quiet small" text={work.caption} />
      </g>
    </>
  );
}

function ColumnTitle({ boxes, text }: { boxes: readonly Box[]; text: string }) {
  if (boxes.length === 0) return null;
  const left = Math.min(...boxes.map(({ x }) => x));
  const right = Math.max(...boxes.map(({ x, width }) => x + width));
  return <Label x={(left + right) / 2} y={16} at="middle" class="quiet" text={text} />;
}
