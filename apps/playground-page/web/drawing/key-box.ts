import type { KeyView } from "../../src/scene/scene.ts";
import type { Box } from "../../src/view/cluster-layout.ts";
import { make } from "../dom/elements.ts";
import { fitText } from "./fit-text.ts";

/** Draws a key with its position in the queue and a bar for the time left on its lease. */
export function drawKeyBox(key: KeyView, { x, y, width, height }: Box): Element {
  const { owner, position, caption, fraction, isExpiring } = key;
  const middle = y + height / 2;
  const box = { x, y: y + 3, width, height: height - 6, rx: 8 };
  if (position === 0) {
    const centred = { x: x + width / 2, "text-anchor": "middle" };
    return make(
      "g",
      {},
      make("rect", { ...box, class: "key none" }),
      make(
        "text",
        { ...centred, y: middle - 3, class: "bad strong" },
        width < 170 ? "key deleted" : `${owner}'s key deleted`,
      ),
      make(
        "text",
        { ...centred, y: middle + 16, class: "quiet small" },
        fitText(caption, width / 6.4),
      ),
    );
  }
  const hasNumber = position !== undefined && width >= 150;
  const startX = x + (hasNumber ? 46 : 12);
  const innerWidth = x + width - 12 - startX;
  const bar = { x: startX, y: middle + 14, height: 6, rx: 3 };
  const first = position === 1 ? " first" : "";
  const textY = middle - (fraction === undefined ? 3 : 10);
  const label = `${position === undefined ? "Key" : `Key ${position}:`} ${owner}, ${caption}`;
  return make(
    "g",
    { "data-place": position, role: "img", "aria-label": label },
    make("rect", { ...box, class: `key${first}` }),
    hasNumber && make("circle", { cx: x + 24, cy: middle, r: 13, class: `place${first}` }),
    hasNumber &&
      make(
        "text",
        {
          x: x + 24,
          y: middle + 5,
          "text-anchor": "middle",
          class: first ? "on strong" : "strong",
        },
        String(position),
      ),
    make("text", { x: startX, y: textY, class: "mono strong" }, fitText(owner, innerWidth / 7.9)),
    make(
      "text",
      { x: startX, y: textY + 17, class: isExpiring ? "bad small strong" : "quiet small" },
      caption,
    ),
    fraction !== undefined && make("rect", { ...bar, width: innerWidth, class: "bar" }),
    fraction !== undefined &&
      make("rect", {
        ...bar,
        width: innerWidth * Math.max(0, fraction),
        class: `bar left${isExpiring ? " bad" : first}`,
      }),
  );
}
