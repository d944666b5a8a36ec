import { offersFor } from "../src/offers.ts";
import { type Deed, type LinkedRun, writeLink } from "../src/run-link.ts";
import { fill, part } from "./elements.ts";
import { FileRun } from "./file-run.ts";
import { FreePanel, type FreePanelActions } from "./free-panel.ts";
import { FreeRun, type RunSource } from "./free-run.ts";
import { LiveRun } from "./live-run.ts";
import type { Screen } from "./screen.ts";
import type { SimulationClient } from "./simulation-client.ts";
import type { PlayerStage } from "./stage.ts";

/** The simulated run that a link describes. */
export function simulationScreen(
  stage: PlayerStage,
  run: FreeRun,
  { spec, atMs, problems }: LinkedRun,
): Screen {
  return new RunScreen(stage, run, async () => {
    await run.show(spec, atMs);
    if (problems.length > 0) run.problem = `The link was not understood: ${problems.join("; ")}.`;
    stage.useChosenSpeed();
    stage.player.setPlaying(atMs === undefined);
  });
}

/** The lab that serves this page. */
export function liveScreen(stage: PlayerStage): Screen {
  const run = new LiveRun(stage.player);
  return new RunScreen(stage, run, (left) => run.start(left));
}

/** A recording: a file, or the name of one beside the page. */
export function fileScreen(
  stage: PlayerStage,
  file: File | string,
  simulation: SimulationClient | undefined,
): Screen {
  const isName = typeof file === "string";
  const run = new FileRun(stage.player, isName ? file : file.name);
  return new RunScreen(stage, run, async (signal) => {
    try {
      await run.open(isName ? await (await fetch(file, { signal })).blob() : file, simulation);
      stage.zoom.showAll();
    } catch (error) {
      run.problem = (error as Error).message;
    }
  });
}

/** A run without a question, beside the panel that breaks and repairs it. */
class RunScreen implements Screen {
  readonly layout = "run";
  readonly open: Screen["open"];
  readonly #stage: PlayerStage;
  readonly #run: RunSource;
  readonly #panel = new FreePanel();

  constructor(stage: PlayerStage, run: RunSource, open: Screen["open"]) {
    this.#stage = stage;
    this.#run = run;
    this.open = open;
  }

  get name(): string {
    return this.#run.name;
  }

  get link(): string | undefined {
    if (!(this.#run instanceof FreeRun)) return undefined;
    return writeLink(this.#run.spec, Math.round(this.#stage.player.cursorMs));
  }

  tick(): void {
    void this.#run.keepAhead();
  }

  draw(): void {
    const run = this.#run;
    const { player, jump } = this.#stage;
    const sheet = part<HTMLDialogElement>("sheet");
    const actions: FreePanelActions = {
      onDeed: (deed) => {
        sheet.close();
        void this.#act(deed);
      },
      onChange: () => player.touch(),
      onJump: jump,
      onLessons: () => {
        location.hash = "lessons";
      },
      onEarlier: (index) => {
        const earlier = run.earlier[index];
        if (earlier && run instanceof FreeRun) void run.show(earlier.spec, earlier.presentMs);
      },
    };
    this.#stage.draw({
      ttlMs: run.ttlMs,
      isLive: run instanceof LiveRun,
      onDeed: run.canAct ? actions.onDeed : undefined,
    });
    const shown = [player, run, this.#stage.selected, actions] as const;
    this.#panel.draw(part("panel"), ...shown);
    if (sheet.open) fill(part("sheet-content"), ...this.#panel.drawOffers(...shown));
  }

  press(key: string): void {
    const { state } = this.#stage.player;
    const offer = offersFor(state, this.#stage.selected).find((one) => one.key === key);
    if (offer !== undefined) void this.#act(offer.deed);
    else if (key === "E") {
      void this.#act({ verb: state.isEtcdRunning ? "cut" : "heal", on: "etcd" });
    }
  }

  async #act(deed: Deed): Promise<void> {
    const run = this.#run;
    if (!run.canAct) return;
    await run.act(deed);
    this.#stage.zoom.reset();
    if (run instanceof FreeRun) history.replaceState(null, "", `#${writeLink(run.spec)}`);
  }
}
