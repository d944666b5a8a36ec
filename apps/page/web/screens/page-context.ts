import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { SimulationClient } from "../../src/worker/simulation-client.ts";

/** What every screen can use, and the preferences that outlast a screen. */
export interface Page {
  readonly simulation: SimulationClient;
  /** Returns the URL fragment that returns to the Simulation's run. */
  getSimulationLink(): string;
  /** Whether the page has the layout for a projector. */
  readonly isPresenting: boolean;
  readonly hasLetterKeys: boolean;
  togglePresenting(): void;
  showShortcuts(): void;
  setLetterKeys(isOn: boolean): void;
  /** Opens a URL fragment afresh, by default the current one. */
  restart(hash?: string): void;
  /** Replaces the screen with an error. */
  fail(error: Error): void;
}

export const PageContext = createContext<Page | undefined>(undefined);

export function usePage(): Page {
  const page = useContext(PageContext);
  if (page === undefined) throw new Error("usePage needs a PageContext");
  return page;
}
