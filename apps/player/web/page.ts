import { readLink } from "../src/run-link.ts";
import { confirmOn, copyLink } from "./copy-link.ts";
import { part } from "./elements.ts";
import { takeFiles } from "./file-run.ts";
import { FreeRun } from "./free-run.ts";
import { listenToButtons, listenToKeys, type PageActions } from "./keys.ts";
import { lessonScreen } from "./lesson-screen.ts";
import { opensLive } from "./live-lab.ts";
import { NightScreen } from "./night/night-screen.ts";
import { fileScreen, liveScreen, simulationScreen } from "./run-screen.ts";
import { offerSaving, savedTimeline } from "./save.ts";
import type { Screen } from "./screen.ts";
import { SimulationClient } from "./simulation-client.ts";
import { drawSource } from "./source-view.ts";
import { Stage } from "./stage.ts";

/**
 * The page: it opens the screen that the address names, and draws it after each change of the player.
 *
 *     simulation ──► player ──► stage (headline, drawing, timeline) and the screen's panel
 *          ▲                        │
 *          └──── what is done ◄─────┘
 */
class Page {
  readonly #stage = new Stage();
  readonly #simulation = new SimulationClient();
  readonly #freeRun = new FreeRun(this.#stage.player, this.#simulation, readLink("").spec);
  #screen: Screen | undefined;
  #visit = new AbortController();
  #isStale = true;
  #lastMs = 0;

  start(): void {
    this.#stage.player.onChange(() => {
      this.#isStale = true;
    });
    this.#listen();
    requestAnimationFrame((nowMs) => this.#frame(nowMs));
    if (savedTimeline() !== undefined) {
      for (const name of ["lessons", "copy-link", "save"]) part(name).remove();
    }
    if (opensLive) part("brand").setAttribute("href", "#live");
    addEventListener("hashchange", () => this.#follow(location.hash));
    this.#follow(location.hash);
  }

  /** The screen that an address names. */
  #screenFor(hash: string): Screen {
    const stage = this.#stage;
    const saved = savedTimeline();
    if (saved !== undefined) return fileScreen(stage, new File([saved], "Recording"), undefined);
    const lesson = /^#lesson=([a-z0-9-]+)$/.exec(hash)?.[1];
    if (lesson !== undefined || hash === "#lessons") {
      return lessonScreen(stage, this.#simulation, lesson);
    }
    if (/^#cluster(&|$)/.test(hash)) return new NightScreen(this.#simulation, hash);
    const file = /^#file=([\w.-]+)$/.exec(hash)?.[1];
    if (file !== undefined) return fileScreen(stage, file, this.#simulation);
    if (hash === "#live" || (hash === "" && opensLive)) return liveScreen(stage);
    return simulationScreen(stage, this.#freeRun, readLink(hash));
  }

  #follow(hash: string): void {
    void this.#open(this.#screenFor(hash));
  }

  /** The newest screen wins: whatever an older one still waits for is dropped. */
  async #open(screen: Screen): Promise<void> {
    this.#visit.abort();
    this.#visit = new AbortController();
    this.#simulation.dropAnswers();
    this.#screen = screen;
    this.#stage.zoom.reset();
    this.#stage.player.setPlaying(false);
    part("panel").scrollTop = 0;
    await screen.open(this.#visit.signal);
    this.#isStale = true;
  }

  #frame(nowMs: number): void {
    // A tab in the background gets no frames; it continues where it was.
    this.#stage.player.pass(Math.min(250, nowMs - this.#lastMs));
    this.#lastMs = nowMs;
    this.#screen?.tick?.();
    if (this.#isStale && this.#screen !== undefined) this.#draw(this.#screen);
    requestAnimationFrame((next) => this.#frame(next));
  }

  #draw(screen: Screen): void {
    this.#isStale = false;
    document.body.dataset["screen"] = screen.layout;
    drawSource(part("source"), screen.name);
    const copyButton = document.querySelector("[data-part=copy-link]");
    copyButton?.toggleAttribute("hidden", screen.link === undefined);
    screen.draw();
  }

  #listen(): void {
    const stage = this.#stage;
    const { player } = stage;
    const actions: PageActions = {
      ...stage.actions,
      toggle: () => (this.#screen?.toggle ? this.#screen.toggle() : stage.actions.toggle()),
      present: () => {
        document.body.classList.toggle("presenting");
        player.touch();
      },
      reset: () => this.#follow(this.#screen?.name === "Simulation" ? "#seed=1" : location.hash),
      press: (key) => this.#screen?.press?.(key),
    };
    listenToKeys(actions);
    listenToButtons(actions);
    offerSaving(() => ({ events: player.events, ttlMs: stage.ttlMs }));
    part("break").addEventListener("click", () => {
      part<HTMLDialogElement>("sheet").showModal();
      player.touch();
    });
    part("copy-link").addEventListener("click", async () => {
      confirmOn(part("copy-link"), await copyLink(this.#screen?.link ?? ""));
    });
    const reader = savedTimeline() === undefined ? this.#simulation : undefined;
    takeFiles((file) => void this.#open(fileScreen(stage, file, reader)));
    addEventListener("resize", () => player.touch());
  }
}

new Page().start();
