import { encode } from "uqr";
import { make } from "../dom/elements.ts";

/** The most bytes that a QR code holds. */
const maxBytes = 2953;
/** The blank margin that scanners need, in modules. */
const quietZone = 4;

let latest: { readonly text: string; readonly size: number; readonly path: string } | undefined;

/** Encodes text as an SVG path. The latest result is kept, because each redraw asks for it again. */
function toPath(text: string) {
  if (latest?.text === text) return latest;
  const { data, size } = encode(text, { ecc: "L", border: quietZone });
  const squares = data.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : "")),
  );
  latest = { text, size, path: squares.join("") };
  return latest;
}

/** Draws a QR code, in black on white in either theme. */
export function drawQrCode(text: string, name: string): Element {
  if (text.length > maxBytes) return make("p", { class: "quiet" }, "Too long for a QR code.");
  const { size, path } = toPath(text);
  return make(
    "svg",
    { class: "qr", viewBox: `0 0 ${size} ${size}`, role: "img", "aria-label": name },
    make("rect", { width: size, height: size, fill: "#fff" }),
    make("path", { d: path, fill: "#000" }),
  );
}

/** Shows a QR code in a dialog, large enough to scan. */
export function showQrCode(text: string, name: string): void {
  const close = make("form", { method: "dialog" }, make("button", { type: "submit" }, "Close"));
  const dialog = make<HTMLDialogElement>(
    "dialog",
    { class: "qr-dialog", "aria-label": name, onclose: () => dialog.remove() },
    drawQrCode(text, name),
    close,
  );
  document.body.append(dialog);
  dialog.showModal();
}
