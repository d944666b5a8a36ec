import { fill, make, part, setText } from "./elements.ts";
import type { Screen } from "./screen.ts";

/** Says that a screen loads. boot.ts holds keys back until `endLoading`. */
export function beginLoading(): void {
  document.body.toggleAttribute("data-loading", true);
}

/** Shows how far loading has come: the page is here, then the simulator, then the run. */
export function drawLoading(simulator: "unused" | "loading" | "ready"): void {
  if (!document.body.hasAttribute("data-loading")) return;
  const words = {
    unused: "Loading …",
    loading: "Loading the simulator …",
    ready: "Running the cluster …",
  };
  setText("loading-words", words[simulator]);
  part<HTMLProgressElement>("loading").value = 1 + Object.keys(words).indexOf(simulator);
}

/** Hides the progress, and lets the keys act that were pressed meanwhile. */
export function endLoading(): void {
  document.body.removeAttribute("data-loading");
  dispatchEvent(new Event("screenloaded"));
}

/** Stands in for a screen that could not be opened. */
export function problemScreen(message: string): Screen {
  const content = () =>
    make(
      "div",
      { class: "course" },
      make("h1", {}, "This did not open"),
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
    draw: () => fill(part("solo"), content()),
  };
}
