import type { ProcessView } from "../../src/scene/scene.ts";
import type { Box } from "../../src/scene/scene-layout.ts";
import { Label } from "../ui/label.tsx";
import { asSelectable, type DiagramControls } from "./diagram-controls.ts";
import { fitText } from "./fit-text.ts";
import { Hourglass } from "./icons.tsx";

interface ProcessBoxProps {
  readonly process: ProcessView;
  readonly box: Box;
  readonly selection: DiagramControls;
}

/** The estimated width of a character in each line of text, in SVG units. */
const charWidths = { name: 10.9, caption: 7.2, note: 7.6 };
const iconWidth = 48;

/** A process as a box with its name and state. Spaces separate its texts for screen readers. */
export function ProcessBox({ process, box, selection }: ProcessBoxProps) {
  const { name, appearance, caption, note } = process;
  const isSelected = name === selection.selected;
  const hasNote = note !== undefined && box.height >= 76;
  const padding = box.width < 245 ? 14 : 20;
  const [x, room] = [box.x + padding, box.width - padding];
  const y = box.y + box.height / 2 - (hasNote ? 10 : 0);
  return (
    <g
      {...asSelectable(name, selection)}
      class={`node ${appearance}`}
      data-node={name}
      data-look={appearance}
    >
      {isSelected && <SelectionRing {...box} />}
      <rect {...box} rx={10} class="body" />
      <Label
        x={x}
        y={y - 5}
        class="name"
        text={fitText(name, (room - iconWidth) / charWidths.name)}
      />{" "}
      <Label x={x} y={y + 17} class="words" text={fitText(caption, room / charWidths.caption)} />{" "}
      {hasNote && (
        <Label
          x={x}
          y={y + 37}
          class="note"
          text={fitText(note, (room - padding) / charWidths.note)}
        />
      )}
      <g transform={`translate(${box.x + box.width - iconWidth} ${y - 10})`}>
        <StateIcon appearance={appearance} />
      </g>
    </g>
  );
}

export function SelectionRing({ x, y, width, height }: Box) {
  const gap = 6;
  return (
    <rect
      x={x - gap}
      y={y - gap}
      width={width + 2 * gap}
      height={height + 2 * gap}
      rx={14}
      class="chosen"
    />
  );
}

const keyIcon = "M2 0a8 8 0 1 0 16 0a8 8 0 1 0-16 0M18 0h18v7M29 0v6";
const icons: Partial<Record<ProcessView["appearance"], string>> = {
  leads: keyIcon,
  keyless: `${keyIcon}M4 13L32-13`,
  frozen: "M16-9v18M28-9v18",
  dead: "M14-9l18 18M32-9l-18 18",
  stranded: "M26-10v12m0 4v4",
};

/** An icon next to the name, so that no state is conveyed by colour alone. */
function StateIcon({ appearance }: Pick<ProcessView, "appearance">) {
  const d = icons[appearance];
  if (d === undefined) return appearance !== "idle" && <Hourglass x={20} y={0} />;
  return <path d={d} class={appearance === "frozen" ? "sign heavy" : "sign"} />;
}
