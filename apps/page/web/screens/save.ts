import { timelineEventLine, timelineHeaderLine } from "@leaderlab/cluster-core/state";
import { type ComparisonReport, writeReport } from "@leaderlab/experiments/comparison";
import type { QuestionWithRun } from "../../src/lessons/prompt.ts";
import type { RaceReport } from "../../src/scene/race-report.ts";
import type { Run, RunPosition } from "../../src/view/run.ts";

/** The data needed to save a run. */
export interface SavedRun extends Run {
  readonly position: RunPosition;
  readonly race?: RaceReport | undefined;
  readonly comparison?: ComparisonReport | undefined;
}

/** Downloads text as a file. */
function download(name: string, type: string, text: string): void {
  const url = URL.createObjectURL(new Blob([text], { type }));
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}

/** Saves the events as a timeline file, which this page and `leaderlab replay` can open. */
export function saveEvents(run: SavedRun): void {
  if (run.comparison === undefined) download("run.jsonl", "application/jsonl", timelineText(run));
  else download("run.report.json", "application/json", timelineText(run));
}

function timelineText({ events, ttlMs, safeguards, position, race, comparison }: SavedRun): string {
  if (comparison !== undefined) return writeReport(comparison);
  const header = timelineHeaderLine({
    options: { sessionTtlSeconds: ttlMs / 1000, ...safeguards },
    position,
    ...(race?.verdict && { race: { ...race, verdict: race.verdict } }),
  });
  return [header, ...events.map(timelineEventLine)].join("");
}

/** Saves the lanes as a self-contained SVG. */
export async function savePicture(): Promise<void> {
  const svg = document.querySelector("[data-part=timeline]") as SVGSVGElement;
  const style = await (await fetch("style.css")).text();
  const picture = svg.cloneNode(true) as SVGSVGElement;
  const { width, height } = svg.getBoundingClientRect();
  picture.setAttribute("xmlns", "http://www.w3.org/2000/svg");
  picture.setAttribute("width", String(Math.round(width)));
  picture.setAttribute("height", String(Math.round(height)));
  const sheet = document.createElementNS("http://www.w3.org/2000/svg", "style");
  sheet.textContent = `${style}\nsvg { background: var(--surface); }`;
  const hatch = document.querySelector("#hatch")?.parentElement?.cloneNode(true);
  picture.prepend(sheet, ...(hatch === undefined ? [] : [hatch]));
  download("lanes.svg", "image/svg+xml", new XMLSerializer().serializeToString(picture));
}

/** Saves a run or a question as one HTML file that works offline. */
export async function savePage(content: SavedRun | QuestionWithRun): Promise<void> {
  const [html, style, script] = await Promise.all(
    ["index.html", "style.css", "page.js"].map(async (file) => (await fetch(file)).text()),
  );
  const isQuestion = "prompt" in content;
  const data = JSON.stringify(isQuestion ? content : timelineText(content)).replaceAll(
    "<",
    "\\u003c",
  );
  const inline = (text = "") => text.replaceAll("</script", "<\\/script");
  const page = (html ?? "")
    .replace(/<link rel="stylesheet"[^>]*>/, () => `<style>${style}</style>`)
    .replace(/<link rel="icon"[^>]*>/, "")
    .replace(/<script [^>]*><\/script>/g, "")
    .replace('data-screen="intro"', 'data-screen="loading"')
    .replace("</body>", () =>
      [
        `<script type="application/json" id="${isQuestion ? "question" : "recording"}">${data}</script>`,
        `<script type="module">${inline(script)}</script></body>`,
      ].join("\n"),
    );
  download(isQuestion ? "question.html" : "run.html", "text/html", page);
}

const readEmbedded = (id: string) => JSON.parse(document.getElementById(id)?.textContent ?? "null");
const embeddedTimeline: string | null = readEmbedded("recording");

/** The timeline embedded in a saved page, if any. */
export const savedTimeline =
  embeddedTimeline === null ? undefined : new File([embeddedTimeline], "Recording");

/** The question embedded in a saved page, if any. */
export const savedQuestion: QuestionWithRun | undefined = readEmbedded("question") ?? undefined;

/** Whether this is a saved single-file page, which has neither lessons nor a simulator. */
export const isSavedPage = (savedTimeline ?? savedQuestion) !== undefined;
