import { basicsLesson, parseScore } from "../src/course/curriculum.ts";
import { readQuestionLink } from "../src/lessons/custom-question.ts";
import { readLink } from "../src/run-link.ts";
import { createSimulationClient } from "./create-simulation-client.ts";
import { DevelopScreen } from "./develop/develop-screen.ts";
import { part, render } from "./dom/elements.ts";
import { IncidentScreen } from "./incident/incident-screen.ts";
import { trialScreen } from "./incident/trial-screen.ts";
import { BasicsScreen } from "./lessons/basics-screen.ts";
import { Course } from "./lessons/course.ts";
import { IntroScreen } from "./lessons/intro-screen.ts";
import { LessonScreen } from "./lessons/lesson-screen.ts";
import { listScreen } from "./lessons/list-screen.ts";
import { linkedQuestionScreen, QuestionScreen } from "./lessons/question-screen.ts";
import { onFileDrop } from "./runs/file-run.ts";
import { FileScreen } from "./runs/file-screen.ts";
import { liveHash, opensLive } from "./runs/live-lab.ts";
import { liveScreen, simulationScreen } from "./runs/run-screen.ts";
import { SimulatedRun } from "./runs/simulated-run.ts";
import { drawSource } from "./runs/source-view.ts";
import { listenToButtons, listenToKeys, type PageActions } from "./screens/keys.ts";
import { beginLoading, drawLoading, endLoading, errorScreen } from "./screens/loading-view.ts";
import { PlayerView } from "./screens/player-view.ts";
import { showKeysOnInput, togglePresenting } from "./screens/present.ts";
import { bindSaveDialog, isSavedPage, savedQuestion, savedTimeline } from "./screens/save.ts";
import type { Screen } from "./screens/screen.ts";
import { makeQuestion, shareScreen } from "./screens/share.ts";

/**
 * The application root. It opens the screen for the current URL, and redraws it whenever the player
 * changes.
 */
class Page {
  readonly #view = new PlayerView();
  readonly #simulation = createSimulationClient(document.baseURI);
  readonly #simulatedRun = new SimulatedRun(this.#view.player, this.#simulation, readLink("").spec);
  readonly #course = new Course(this.#simulation);
  #screen: Screen | undefined;
  #screenAbort = new AbortController();
  #isStale = true;
  #lastMs = 0;
  #isFrameRequested = false;

  start(): void {
    this.#view.player.onChange(() => {
      this.#isStale = true;
      this.#requestFrame();
    });
    this.#listen();
    if (isSavedPage) {
      for (const name of ["lessons", "copy-link", "save", "make-question"]) part(name).remove();
    }
    if (opensLive) part("brand").setAttribute("href", liveHash);
    addEventListener("hashchange", () => this.#navigate(location.hash));
    this.#navigate(location.hash);
  }

  /** Returns the screen for a URL fragment. */
  #screenFor(hash: string): Screen {
    const view = this.#view;
    const embeddedTimeline = savedTimeline();
    if (embeddedTimeline !== undefined)
      return new FileScreen(view, new File([embeddedTimeline], "Recording"), undefined);
    if (/^#cluster(&|$)/.test(hash))
      return (
        trialScreen(view, this.#simulation, hash) ?? new IncidentScreen(this.#simulation, hash)
      );
    const embeddedQuestion = savedQuestion();
    if (embeddedQuestion !== undefined)
      return new QuestionScreen(view, async () => embeddedQuestion);
    const course = this.#course;
    const name = /^#lesson=(.{0,100})/.exec(hash)?.[1];
    if (name === basicsLesson.lesson) return new BasicsScreen(course.progress);
    if (name !== undefined) return new LessonScreen(view, course, { name });
    const result = /^#result=(.{0,100})/.exec(hash)?.[1];
    if (result !== undefined)
      return new LessonScreen(view, course, { name: result, showsAnswer: true });
    if (hash.startsWith("#score="))
      return listScreen(course, parseScore(hash.slice("#score=".length)));
    if (hash === "#lessons") return listScreen(course);
    const file = /^#file=([\w.-]+)$/.exec(hash)?.[1];
    if (file !== undefined) return new FileScreen(view, file, this.#simulation);
    const labView = hash === "" && opensLive ? liveHash : hash;
    if (labView === "#develop") return new DevelopScreen();
    if (labView === "#live") return liveScreen(view);
    if (hash === "") return course.progress.isNewReader ? this.#introScreen() : listScreen(course);
    const question = readQuestionLink(hash);
    if (question !== undefined) return linkedQuestionScreen(view, this.#simulation, question);
    return simulationScreen(view, this.#simulatedRun, readLink(hash));
  }

  #introScreen(): Screen {
    return new IntroScreen(this.#course, (lesson) => {
      history.pushState(null, "", `#lesson=${lesson.name}`);
      return this.#open(new LessonScreen(this.#view, this.#course, lesson));
    });
  }

  #navigate(hash: string): void {
    void this.#open(this.#screenFor(hash));
  }

  /** Opens a screen, cancelling whatever the previous one was still waiting for. */
  async #open(screen: Screen): Promise<void> {
    this.#screenAbort.abort();
    this.#screenAbort = new AbortController();
    this.#simulation.dropResponses();
    this.#screen = screen;
    this.#requestFrame();
    this.#view.zoom.reset();
    this.#view.player.load([], 0, 0);
    this.#view.player.setPlaying(false);
    part("panel").scrollTop = 0;
    part("solo").replaceChildren();
    part("definition").hidePopover();
    render(part("diagram-note"));
    render(part("mechanism"));
    render(part("narration"));
    scrollTo(0, 0);
    beginLoading();
    const { signal } = this.#screenAbort;
    await screen.open(signal).catch(({ message }: Error) => {
      if (!signal.aborted) this.#screen = errorScreen(message);
    });
    if (signal.aborted) return;
    this.#draw(this.#screen);
    endLoading();
    // Prefetch the lessons so that the page works offline. Errors are ignored here, and reported by
    // the screen that needs the lessons.
    if (this.#simulation.status === "ready") this.#course.load(signal).catch(() => {});
  }

  #requestFrame(): void {
    if (this.#isFrameRequested) return;
    this.#isFrameRequested = true;
    requestAnimationFrame((nowMs) => this.#frame(nowMs));
  }

  #frame(nowMs: number): void {
    // Cap the step, so that a background tab, which gets no frames, resumes where it was.
    this.#view.player.advance(Math.min(250, nowMs - this.#lastMs));
    this.#lastMs = nowMs;
    drawLoading(this.#simulation.status);
    this.#screen?.tick?.();
    if (this.#isStale && this.#screen !== undefined) this.#draw(this.#screen);
    this.#isFrameRequested = false;
    if (!this.#screen?.isStill) this.#requestFrame();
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
    const view = this.#view;
    const { player } = view;
    const actions: PageActions = {
      ...view.actions,
      toggle: () => (this.#screen?.toggle ? this.#screen.toggle() : view.actions.toggle()),
      step: (direction) => this.#screen?.stepBy?.(direction) || view.actions.step(direction),
      present: () => {
        togglePresenting();
        player.invalidate();
      },
      reset: () => this.#navigate(this.#screen?.name === "Simulation" ? "#seed=1" : location.hash),
      press: (key) => this.#screen?.press?.(key),
    };
    showKeysOnInput();
    listenToKeys(actions);
    listenToButtons(actions);
    bindSaveDialog(() => ({
      events: player.events,
      ttlMs: view.ttlMs,
      race: this.#screen?.race,
      comparison: this.#screen?.comparison,
    }));
    part("break").addEventListener("click", () => {
      part<HTMLDialogElement>("sheet").showModal();
      player.invalidate();
    });
    const shareHandlers = {
      "copy-link": shareScreen,
      "make-question": makeQuestion,
      "save-question": makeQuestion,
    };
    for (const [name, share] of Object.entries(shareHandlers)) {
      part(name).addEventListener("click", () => this.#screen && share(this.#screen, view));
    }
    const simulation = isSavedPage ? undefined : this.#simulation;
    onFileDrop((file) => void this.#open(new FileScreen(view, file, simulation)));
    addEventListener("resize", () => player.invalidate());
  }
}

new Page().start();
