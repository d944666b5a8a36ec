import { readTrialLink } from "../../src/incident/incident-input.ts";
import type { SimulationClient } from "../../src/worker/simulation-client.ts";
import { FileScreen } from "../runs/file-screen.ts";
import type { PlayerView } from "../screens/player-view.ts";
import type { Screen } from "../screens/screen.ts";

/**
 * Creates the screen that shows one run of "Your cluster" in the player, at its worst moment.
 * Returns undefined if the URL fragment names no run.
 */
export function trialScreen(
  view: PlayerView,
  simulation: SimulationClient,
  hash: string,
): Screen | undefined {
  const link = readTrialLink(hash);
  if (link === undefined) return undefined;
  const name = `Run ${link.phase + 1}`;
  let recording: Screen | undefined;
  return {
    name,
    layout: "run",
    link: hash.slice(1),
    async open(abortSignal) {
      const { text, worstMomentMs } = await simulation.request("trial", { link });
      recording = new FileScreen(view, new File([text], name), simulation);
      await recording.open(abortSignal);
      view.player.seek(worstMomentMs);
    },
    draw: () => recording?.draw(),
  };
}
