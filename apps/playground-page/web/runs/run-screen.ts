import { listAvailableActions } from "../../src/available-actions.ts";
import { type Action, type LinkedRun, writeLink } from "../../src/run-link.ts";
import { part, render } from "../dom/elements.ts";
import type { PlayerView } from "../screens/player-view.ts";
import type { Screen } from "../screens/screen.ts";
import { LiveRun } from "./live-run.ts";
import { RunPanel, type RunPanelCallbacks } from "./run-panel.ts";
import { type RunSource, SimulatedRun } from "./simulated-run.ts";

/** Creates the screen for the simulated run that a link describes. */
export function simulationScreen(
  view: PlayerView,
  run: SimulatedRun,
  { spec, atMs, problems }: LinkedRun,
): Screen {
  return new RunScreen(view, run, async () => {
    await run.show(spec, atMs);
    if (problems.length > 0) run.problem = `This link is invalid: ${problems.join("; ")}.`;
    view.applySelectedSpeed();
    view.player.setPlaying(atMs === undefined);
  });
}

/** Creates the screen for the lab that serves this page. */
export function liveScreen(view: PlayerView): Screen {
  const run = new LiveRun(view.player);
  return new RunScreen(view, run, (abortSignal) => run.start(abortSignal));
}

/** The screen for a run outside a lesson, with the panel for injecting and healing faults. */
export class RunScreen implements Screen {
  readonly layout = "run";
  readonly open: Screen["open"];
  readonly #view: PlayerView;
  readonly #run: RunSource;
  readonly #panel = new RunPanel();

  constructor(view: PlayerView, run: RunSource, open: Screen["open"]) {
    this.#view = view;
    this.#run = run;
    this.open = open;
  }

  get name(): string {
    return this.#run.name;
  }

  get link(): string | undefined {
    if (!(this.#run instanceof SimulatedRun)) return undefined;
    return writeLink(this.#run.spec, Math.round(this.#view.player.cursorMs));
  }

  tick(): void {
    void this.#run.prefetch();
  }

  draw(): void {
    const run = this.#run;
    const { player, jump } = this.#view;
    const sheet = part<HTMLDialogElement>("sheet");
    const callbacks: RunPanelCallbacks = {
      onAction: (action) => {
        sheet.close();
        void this.#act(action);
      },
      onChange: () => player.invalidate(),
      onJump: jump,
      onLessons: () => {
        location.hash = "lessons";
      },
      onEarlierRun: (index) => {
        const earlier = run.earlier[index];
        if (earlier && run instanceof SimulatedRun) void run.show(earlier.spec, earlier.presentMs);
      },
    };
    this.#view.draw({
      ttlMs: run.ttlMs,
      isLive: run instanceof LiveRun,
      onAction: run.canAct ? callbacks.onAction : undefined,
    });
    const panelArgs = [player, run, this.#view.selected, callbacks] as const;
    this.#panel.draw(part("panel"), ...panelArgs);
    if (sheet.open)
      render(part("sheet-content"), ...this.#panel.drawAvailableActions(...panelArgs));
  }

  press(key: string): void {
    const { state } = this.#view.player;
    const shortcut = listAvailableActions(state, this.#view.selected).find(
      (availableAction) => availableAction.key === key,
    );
    if (shortcut !== undefined) void this.#act(shortcut.action);
    else if (key === "E" && !state.isStandalone) {
      void this.#act({ verb: state.isEtcdRunning ? "cut" : "heal", on: "etcd" });
    }
  }

  async #act(action: Action): Promise<void> {
    const run = this.#run;
    if (!run.canAct) return;
    await run.act(action);
    this.#view.zoom.reset();
    if (run instanceof SimulatedRun) history.replaceState(null, "", `#${writeLink(run.spec)}`);
  }
}
