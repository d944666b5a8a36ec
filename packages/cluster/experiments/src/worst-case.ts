/**
 * The search for the worst run of an incident, which `timing`, `scenario run --phases`, `check` and
 * the page share. It also runs in a browser.
 *
 * @example
 * const search = new WorstCaseSearch({ scenario, etcdLatencyMs: 20 });
 * const { harm } = await search.play(0, 1);
 */

export { longestWindowMs } from "./timing/longest-window.ts";
export { searchSettings } from "./timing/search-settings.ts";
export { simulateSuggestion } from "./timing/simulate-suggestion.ts";
export { type SearchedTimings, searchTimings } from "./timing/simulate-timings.ts";
export { type SearchRun, WorstCaseSearch } from "./timing/worst-case-search.ts";
export { formatRunFile } from "./timing/worst-run-file.ts";
