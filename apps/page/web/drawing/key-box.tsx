import type { KeyView } from "../../src/scene/scene.ts";
import type { Box } from "../../src/scene/scene-layout.ts";
import { ordinal } from "../../src/view/node-view.ts";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import { fitText } from "./fit-text.ts";

/** A key with its position in the queue, and a bar for the time left on its lease. */
export function KeyBox({ view, box }: { view: KeyView; box: Box }) {
  const { owner, position, caption, fraction, isExpiring } = view;
  const { x, y, width, height } = box;
  if (position === 0)
    return (
      <MissingKey
        box={box}
        title={width < 170 ? "key deleted" : `${owner}'s key deleted`}
        caption={caption}
      />
    );
  const middle = y + height / 2;
  const hasNumber = position !== undefined && width >= 150;
  const startX = x + (hasNumber ? 48 : 12);
  const innerWidth = x + width - 12 - startX;
  const bar = { x: startX, y: middle + 14, height: 6, rx: 3 };
  const first = position === 1 && "first";
  const textY = middle - (fraction === undefined ? 3 : 9);
  const label = `${position === undefined ? "Key" : `Key ${position}:`} ${owner}, ${caption}`;
  return (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: A group is not interactive.
    <g data-place={position} role="img" aria-label={label}>
      <rect {...box} rx={8} class={classes("key", first)} />
      {hasNumber && (
        <Label
          x={x + 12}
          y={middle + 5}
          class={classes("place strong", first)}
          text={ordinal(position)}
        />
      )}
      <Label x={startX} y={textY} class="mono strong" text={fitText(owner, innerWidth / 7.9)} />
      <Label
        x={startX}
        y={textY + 16}
        class={isExpiring ? "bad small strong" : "quiet small"}
        text={caption}
      />
      {fraction !== undefined && (
        <>
          <rect {...bar} width={innerWidth} class="bar" />
          <rect
            {...bar}
            width={innerWidth * Math.max(0, fraction)}
            class={classes("bar left", isExpiring ? "bad" : first)}
          />
        </>
      )}
    </g>
  );
}

/** The gap that a deleted key leaves. */
function MissingKey({ box, title, caption }: { box: Box; title: string; caption: string }) {
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  return (
    <g>
      <rect {...box} rx={8} class="key none" />
      <Label x={x} y={y - 3} at="middle" class="bad strong" text={title} />
      <Label
        x={x}
        y={y + 16}
        at="middle"
        class="quiet small"
        text={fitText(caption, box.width / 6.4)}
      />
    </g>
  );
}
