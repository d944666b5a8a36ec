import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { useFrames } from "../ui/frames.ts";
import { apiAddress, hasManual, liveHash, opensLive } from "./host.ts";
import { LoadingBar } from "./loading-bar.tsx";
import { usePage } from "./page-context.ts";
import { isSavedPage } from "./save.ts";
import { useShortcuts } from "./use-shortcuts.ts";

declare global {
  interface WindowEventMap {
    /** Tells boot.ts to replay the keys that were pressed while a screen was loading. */
    screenloaded: Event;
  }
}

interface DocumentProps {
  /** The body's `data-screen` attribute, which the style sheets use. */
  readonly layout: string;
  readonly title?: string;
  readonly isLoading?: boolean | undefined;
}

interface ScreenProps extends DocumentProps {
  /** The name in the top bar: one of its tabs, or a file's. */
  readonly name: string;
  /** The buttons in the top bar. */
  readonly tools?: ComponentChildren;
  readonly children?: ComponentChildren;
}

const labTabs = apiAddress === undefined ? {} : { Live: "#live", Develop: "#develop" };

/** A top-level view, such as a run or a lesson, below the top bar. The page shows one at a time. */
export function Screen({ name, tools, children, ...state }: ScreenProps) {
  const { restart, isPresenting, togglePresenting, showShortcuts, getSimulationLink } = usePage();
  const tabs = {
    Lessons: "#lessons",
    ...labTabs,
    Simulation: `#${getSimulationLink()}`,
    "Your cluster": "#cluster",
  };
  const startOver = () => restart(name === "Simulation" ? "#seed=1" : undefined);
  const shortcuts = {
    R: startOver,
    P: togglePresenting,
    "?": showShortcuts,
    Escape: isPresenting ? togglePresenting : undefined,
  };
  // The Develop view is made of forms, so keys keep their usual meaning there.
  useShortcuts(state.layout === "develop" ? {} : shortcuts);
  return (
    <>
      <DocumentState {...state} />
      <header class="topbar">
        <a class="brand" href={opensLive ? liveHash : "#seed=1"}>
          leaderlab
        </a>
        <span class="source">
          {!isSavedPage &&
            Object.entries(tabs).map(([caption, href]) => (
              <a key={href} href={href} aria-current={caption === name ? "page" : undefined}>
                {caption}
              </a>
            ))}
          {!Object.hasOwn(tabs, name) && <span>{name}</span>}
        </span>
        {state.isLoading && <SimulatorProgress />}
        <nav>
          {tools && !isSavedPage && (
            <a class="to-lessons" href="#lessons">
              Lessons
            </a>
          )}
          {tools}
          {hasManual && state.layout === "list" && (
            <a class="manual" href="manual/">
              Manual
            </a>
          )}
        </nav>
      </header>
      {children}
    </>
  );
}

/** Sets what lies outside the app's root. It comes first, so that its siblings measure their layout. */
export function DocumentState({ layout, title, isLoading = false }: DocumentProps) {
  useLayoutEffect(() => {
    document.body.dataset["screen"] = layout;
  }, [layout]);
  useLayoutEffect(() => {
    if (title !== undefined) document.title = `${title.replace(/\.$/, "")} · leaderlab`;
  }, [title]);
  useLayoutEffect(() => {
    document.body.toggleAttribute("data-loading", isLoading);
    if (!isLoading) dispatchEvent(new Event("screenloaded"));
  }, [isLoading]);
  return null;
}

function SimulatorProgress() {
  const { simulation } = usePage();
  const [status, setStatus] = useState(simulation.status);
  useFrames(() => setStatus(simulation.status));
  return <LoadingBar simulator={status} />;
}

/** Stands in for a screen that has nothing to show yet. */
export function LoadingScreen({ name }: { name: string }) {
  return <Screen name={name} layout="loading" isLoading />;
}
