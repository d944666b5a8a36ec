import { make, part, render, setText } from "../dom/elements.ts";
import type { Screen } from "./screen.ts";

/** Marks the page as loading. boot.ts buffers key presses until `endLoading`. */
export function beginLoading(): void {
  document.body.toggleAttribute("data-loading", true);
}

/** Shows loading progress in three stages: the page, the simulator and the run. */
export function drawLoading(simulator: "unused" | "loading" | "ready"): void {
  if (!document.body.hasAttribute("data-loading")) return;
  const caption = {
    unused: "Loading …",
    loading: "Loading the simulator …",
    ready: "Running the cluster …",
  };
  setText("loading-words", caption[simulator]);
  part<HTMLProgressElement>("loading").value = 1 + Object.keys(caption).indexOf(simulator);
}

/** Hides the progress bar and replays the buffered key presses. */
export function endLoading(): void {
  document.body.removeAttribute("data-loading");
  dispatchEvent(new Event("screenloaded"));
}

/** Creates the screen shown when another one fails to open. */
export function errorScreen(message: string): Screen {
  const content = () =>
    make(
      "div",
      { class: "course" },
      make("h1", {}, "Couldn't open this link"),
      make("p", { class: "problem", role: "alert" }, message),
      make(
        "p",
        { class: "ways" },
        make("a", { class: "next", href: "#lessons" }, "All lessons"),
        make("a", { href: "#seed=1" }, "Break a cluster yourself"),
      ),
    );
  return {
    name: "Lessons",
    layout: "list",
    open: async () => {},
    draw: () => render(part("solo"), content()),
  };
}
