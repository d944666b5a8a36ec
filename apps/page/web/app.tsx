import { useState } from "preact/hooks";
import type { SimulationClient } from "../src/worker/simulation-client.ts";
import type { Course } from "./lessons/course.ts";
import { Route, type Visit } from "./route.tsx";
import { SimulatedRun } from "./runs/simulated-run.ts";
import { type Page, PageContext } from "./screens/page-context.ts";
import { ShortcutsDialog } from "./screens/shortcuts-dialog.tsx";
import { useWindowEvent } from "./ui/use-window-event.ts";

/** The application root. It follows the URL and dropped files, and holds what outlasts a screen. */
export function App({ simulation, course }: { simulation: SimulationClient; course: Course }) {
  const [visit, setVisit] = useState<Visit>({ number: 0, hash: location.hash });
  // The Simulation keeps its settings and earlier runs while another screen is open.
  const [simulatedRun] = useState(() => new SimulatedRun(simulation));
  const [isPresenting, setPresenting] = useState(false);
  const [hasLetterKeys, setLetterKeys] = useState(true);
  const [showsShortcuts, setShowsShortcuts] = useState(false);
  const open = (target: Partial<Visit> = {}) => {
    simulation.dropResponses();
    scrollTo(0, 0);
    setVisit(({ number }) => ({ hash: location.hash, ...target, number: number + 1 }));
  };
  useWindowEvent("hashchange", () => open());
  useWindowEvent("dragover", (event) => event.preventDefault());
  useWindowEvent("drop", (event) => {
    event.preventDefault();
    const file = event.dataTransfer?.files[0];
    if (file !== undefined) open({ file });
  });
  // The lessons are prefetched so that the page works offline. A screen that needs them reports errors.
  useWindowEvent("screenloaded", () => {
    if (simulation.status === "ready") course.load().catch(() => {});
  });
  const page: Page = {
    simulation,
    getSimulationLink: () => simulatedRun.returnLink,
    isPresenting,
    hasLetterKeys,
    setLetterKeys,
    togglePresenting: () => setPresenting(document.body.classList.toggle("presenting")),
    showShortcuts: () => setShowsShortcuts(true),
    restart: (hash = location.hash) => {
      // This also clears the step that a lesson keeps in the history entry.
      if (hash === location.hash) history.replaceState(null, "");
      else history.pushState(null, "", hash);
      open();
    },
    fail: ({ message }) => open({ error: message }),
  };
  return (
    <PageContext value={page}>
      <Route visit={visit} course={course} simulatedRun={simulatedRun} onOpen={open} />
      {showsShortcuts && <ShortcutsDialog onClose={() => setShowsShortcuts(false)} />}
    </PageContext>
  );
}
