import { Label } from "../ui/label.tsx";
import type { Point } from "./icons.tsx";

export const boxHeight = 66;

/** Something outside the cluster, such as the apps or a peer. */
export function OutsideBox(props: Point & { width: number; name: string; caption: string }) {
  const { x, y, width, name, caption } = props;
  return (
    <g>
      <rect x={x} y={y} width={width} height={boxHeight} rx={9} class="box" />
      <Label x={x + width / 2} y={y + 28} at="middle" class="strong" text={name} />
      <Label x={x + width / 2} y={y + 50} at="middle" class="quiet small" text={caption} />
    </g>
  );
}
