/**
 * Renders the site's link preview images with Chromium. The three-leaders card is drawn from that
 * lesson's run, so rerun this script when the lesson changes:
 *
 *     node scripts/write-previews.ts
 */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { readLesson } from "../apps/page/src/lessons/lesson.ts";
import { startRun } from "../apps/page/src/simulation/start-run.ts";
import { type LaneSpan, Lanes } from "../apps/page/src/view/lanes.ts";
import { openPage } from "../test/harness/browser.ts";

const pageFolder = new URL("../apps/page/", import.meta.url);
const read = (path: string) => readFileSync(new URL(path, pageFolder), "utf8");

const style = `${["base", "cluster", "timeline"].map((name) => read(`web/styles/${name}.css`)).join("")}
  body { display: block; padding: 36px 52px; }
  h1 { font-size: 62px; letter-spacing: -0.035em; line-height: 1.1; }
  h1 span { display: block; color: var(--bad-ink); }
  h1 code { font-family: var(--mono); }
  body > b { float: right; margin-top: 12px; font-size: 28px; }
  svg { display: block; margin: 26px 0 20px; border: 1px solid var(--line); border-radius: 14px; background: var(--surface); }
  svg text { font-size: 20px; }
  p { color: var(--quiet); font-size: 20px; }
  p b { display: block; color: var(--ink); font-size: 25px; }`;

const hatch = `<defs><pattern id="hatch" width="14" height="14" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
  <rect width="14" height="14" class="hatch-ground"/><rect width="5" height="14" class="hatch-line"/></pattern></defs>`;

function renderCard(title: string, drawing: string, footer: string): string {
  return `<style>${style}</style><b>leaderlab</b><h1>${title}</h1>
    <svg width="1096" height="306">${hatch}${drawing}</svg><p>${footer}</p>`;
}

function renderCourseCard(): string {
  const server = (x: number, name: string) => `<g class="node keyless">
    <rect class="body" x="${x}" y="78" width="300" height="150" rx="14"/>
    <text x="${x + 150}" y="144" text-anchor="middle" style="font: 700 34px var(--mono)">${name}</text>
    <text class="words" x="${x + 150}" y="186" text-anchor="middle" style="font-size: 27px">“I'm the leader”</text></g>`;
  const drawing = `${server(50, "lnd-1")}${server(746, "lnd-2")}
    <path d="M350 153h96M746 153h-96" class="wire cut" style="stroke-width: 6"/>
    <path d="M464 153l-22 -13v26zM632 153l22 -13v26z" class="incident-bar"/>
    <rect class="box" x="466" y="113" width="164" height="80" rx="12" style="stroke-width: 3"/>
    <text class="strong" x="548" y="160" text-anchor="middle">one wallet</text>`;
  return renderCard(
    "How clusters fail, <span>in 15 minutes.</span>",
    drawing,
    "<b>Guess what happens, then watch it play out in your browser.</b>Seven short lessons that build one lnd cluster, a failure at a time.",
  );
}

async function renderThreeLeadersCard(): Promise<string> {
  const { scenario, seed } = readLesson(read("lessons/27-three-leaders.md"), "three-leaders");
  const run = await startRun({ scenario, seed, steps: [] });
  await run.runToEnd(3_600_000);
  const lanes = new Lanes();
  for (const event of run.events) lanes.add(event);
  const timeOf = (kind: string) => run.events.find((event) => event.kind === kind)?.atMs ?? 0;
  const [downMs, upMs] = [timeOf("faultInjected"), timeOf("faultUndone")];
  const { fromMs = 0, toMs = 0 } = lanes.incidents.find(({ window }) => window === "overlap") ?? {};
  const startMs = downMs - 12_000;
  const x = (ms: number) => 120 + (Math.max(0, ms - startMs) / (run.nowMs - startMs)) * 950;
  const drawSpan = ({ appearance, caption, ...span }: LaneSpan, y: number) => {
    const [left, width] = [x(span.fromMs), x(span.toMs ?? run.nowMs) - x(span.fromMs)];
    if (width < 3 || appearance === "dead") return "";
    const shape = /^(waits|runs)$/.test(appearance)
      ? `<path d="M${left} ${y + 19}h${width}"/>`
      : `<rect x="${left}" y="${y}" width="${width}" height="38" rx="4"/>`;
    const label = caption.length * 11 < width ? caption : "";
    return `<g class="span ${appearance}">${shape}<text class="span-words" x="${left + 9}" y="${y + 26}">${label}</text></g>`;
  };
  const etcd: readonly LaneSpan[] = [
    { fromMs: 0, toMs: downMs, appearance: "majority", caption: "" },
    { fromMs: downMs, toMs: upMs, appearance: "minority", caption: "down for 45 s" },
    { fromMs: upMs, toMs: undefined, appearance: "majority", caption: "up again" },
  ];
  const rows = [{ name: "etcd", spans: etcd }, ...lanes.all.filter(({ kind }) => kind === "node")];
  const band = `x="${x(fromMs)}" width="${x(toMs) - x(fromMs)}"`;
  const drawing = [
    `<rect ${band} y="54" height="208" class="incident-ground"/><rect ${band} y="50" height="5" class="incident-bar"/>`,
    `<text x="${x((fromMs + toMs) / 2)}" y="38" text-anchor="middle" class="bad strong" style="font-size: 25px">split brain for ${Math.round((toMs - fromMs) / 1000)} s</text>`,
    ...rows.flatMap(({ name, spans }, row) => [
      `<text x="26" y="${92 + row * 50}" style="font: 700 20px var(--mono)">${name}</text>`,
      ...spans.map((span) => drawSpan(span, 66 + row * 50)),
    ]),
    ...[downMs, upMs, fromMs].map(
      (ms) =>
        `<text x="${x(ms)}" y="288" text-anchor="middle" class="quiet">${Math.round((ms - downMs) / 1000)} s${ms === fromMs ? ": the old keys expire" : ""}</text>`,
    ),
  ];
  return renderCard(
    "45 seconds without etcd. <span>Three <code>lnd</code> leaders, one wallet.</span>",
    drawing.join(""),
    "<b>Predicted by simulation. On real lnd: split brain in 7 of 10 runs.</b>Tested with lnd master (August 2026), default settings and etcd 3.6. Outage timed just before a keep-alive.",
  );
}

const cards = { course: renderCourseCard(), "three-leaders": await renderThreeLeadersCard() };
await using browser = await openPage("about:blank");
await browser.page.setViewportSize({ width: 1200, height: 630 });
for (const [name, html] of Object.entries(cards)) {
  await browser.page.setContent(html);
  const path = fileURLToPath(new URL(`web/previews/${name}.png`, pageFolder));
  await browser.page.screenshot({ path });
}
