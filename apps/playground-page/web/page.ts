import { readQuestionLink } from "../src/lessons/own-question.ts";
import { readLink } from "../src/run-link.ts";
import { part } from "./elements.ts";
import { takeFiles } from "./file-run.ts";
import { FreeRun } from "./free-run.ts";
import { listenToButtons, listenToKeys, type PageActions } from "./keys.ts";
import { Course } from "./lessons/course.ts";
import { IntroScreen } from "./lessons/intro-screen.ts";
import { LessonScreen } from "./lessons/lesson-screen.ts";
import { listScreen } from "./lessons/list-screen.ts";
import { linkedQuestionScreen, QuestionScreen } from "./lessons/question-screen.ts";
import { opensLive } from "./live-lab.ts";
import { beginLoading, drawLoading, endLoading, problemScreen } from "./loading-view.ts";
import { NightScreen } from "./night/night-screen.ts";
import { showKeysOnInput, togglePresenting } from "./present.ts";
import { fileScreen, liveScreen, simulationScreen } from "./run-screen.ts";
import { isSavedPage, offerSaving, savedQuestion, savedTimeline } from "./save.ts";
import type { Screen } from "./screen.ts";
import { makeQuestion, shareScreen } from "./share.ts";
import { SimulationClient } from "./simulation-client.ts";
import { drawSource } from "./source-view.ts";
import { PlayerStage } from "./stage.ts";

/**
 * The page: it opens the screen that the address names, and draws it after each change of the player.
 *
 *     simulation ──► player ──► stage (headline, drawing, timeline) and the screen's panel
 *          ▲                        │
 *          └──── what is done ◄─────┘
 */
class Page {
  readonly #stage = new PlayerStage();
  readonly #simulation = new SimulationClient();
  readonly #freeRun = new FreeRun(this.#stage.player, this.#simulation, readLink("").spec);
  readonly #course = new Course(this.#simulation);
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
    if (isSavedPage) {
      for (const name of ["lessons", "copy-link", "save", "make-question"]) part(name).remove();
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
    if (/^#cluster(&|$)/.test(hash)) return new NightScreen(this.#simulation, hash);
    const posed = savedQuestion();
    if (posed !== undefined) return new QuestionScreen(stage, async () => posed);
    const course = this.#course;
    const name = /^#lesson=(.{0,100})/.exec(hash)?.[1];
    if (name !== undefined) return new LessonScreen(stage, course, { name });
    if (hash === "#lessons") return listScreen(course);
    const file = /^#file=([\w.-]+)$/.exec(hash)?.[1];
    if (file !== undefined) return fileScreen(stage, file, this.#simulation);
    if (hash === "#live" || (hash === "" && opensLive)) return liveScreen(stage);
    if (hash === "") return course.progress.isNewReader ? this.#introScreen() : listScreen(course);
    const question = readQuestionLink(hash);
    if (question !== undefined) return linkedQuestionScreen(stage, this.#simulation, question);
    return simulationScreen(stage, this.#freeRun, readLink(hash));
  }

  #introScreen(): Screen {
    return new IntroScreen(this.#course, (lesson) => {
      history.pushState(null, "", `#lesson=${lesson.name}`);
      return this.#open(new LessonScreen(this.#stage, this.#course, lesson));
    });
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
    this.#stage.player.load([], 0, 0);
    this.#stage.player.setPlaying(false);
    part("panel").scrollTop = 0;
    part("solo").replaceChildren();
    scrollTo(0, 0);
    beginLoading();
    const { signal } = this.#visit;
    await screen.open(signal).catch(({ message }: Error) => {
      if (!signal.aborted) this.#screen = problemScreen(message);
    });
    if (signal.aborted) return;
    this.#draw(this.#screen);
    endLoading();
    // With the lessons here, the page needs no more network. If they fail, the screen that needs them says so.
    if (this.#simulation.status === "ready") this.#course.load(signal).catch(() => {});
  }

  #frame(nowMs: number): void {
    // A tab in the background gets no frames; it continues where it was.
    this.#stage.player.pass(Math.min(250, nowMs - this.#lastMs));
    this.#lastMs = nowMs;
    drawLoading(this.#simulation.status);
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
        togglePresenting();
        player.touch();
      },
      reset: () => this.#follow(this.#screen?.name === "Simulation" ? "#seed=1" : location.hash),
      press: (key) => this.#screen?.press?.(key),
    };
    showKeysOnInput();
    listenToKeys(actions);
    listenToButtons(actions);
    offerSaving(() => ({ events: player.events, ttlMs: stage.ttlMs }));
    part("break").addEventListener("click", () => {
      part<HTMLDialogElement>("sheet").showModal();
      player.touch();
    });
    const sharing = {
      "copy-link": shareScreen,
      "make-question": makeQuestion,
      "save-question": makeQuestion,
    };
    for (const [name, share] of Object.entries(sharing)) {
      part(name).addEventListener("click", () => this.#screen && share(this.#screen, stage));
    }
    const reader = isSavedPage ? undefined : this.#simulation;
    takeFiles((file) => void this.#open(fileScreen(stage, file, reader)));
    addEventListener("resize", () => player.touch());
  }
}

new Page().start();
