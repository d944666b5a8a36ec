import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { pathToFileURL } from "node:url";
import { startCluster, writeTimeline } from "@leaderlab/cluster-core";
import { playgroundScenario } from "../../apps/page/src/run-link.ts";
import { startRun } from "../../apps/page/src/simulation/start-run.ts";
import { raceRecording, raceScript } from "../../apps/page/src/testing/race.ts";
import { buildTimeline } from "../../apps/page/src/testing/timelines.ts";
import { openPage } from "../harness/browser.ts";
import { drawn, inEveryLook } from "../harness/every-look.ts";
import { freePorts } from "../harness/lab-command.ts";
import { awaitLeaseExpiry, longTtl } from "../harness/lab-leases.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { type StaticServer, serveFolder } from "../harness/static-server.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

const require = createRequire(import.meta.url);
const options = { ...needs(parts.chromium), timeout: 600_000 };

/** A response from the simulation worker. */
interface Answered {
  readonly answer: { readonly events: unknown };
}

/** The browser's Worker API. */
interface BrowserThreads {
  readonly Worker: new (
    url: string,
    options: object,
  ) => {
    onmessage: (event: { readonly data: Answered }) => void;
    postMessage(message: unknown): void;
  };
}

describe("the player, from a plain web server in a subfolder", options, () => {
  let site: StaticServer;
  before(async () => {
    site = await serveFolder(`${root}/dist/site`);
  });
  after(() => site[Symbol.asyncDispose]());

  test("a partitioned leader causes split brain, and the run can be rewound and changed", async () => {
    await using opened = await openPage(`${site.url}#seed=1&do=66s.cut.lnd-1:etcd&at=130s`);
    const { page, errors } = opened;
    const title = page.locator("[data-part=title]");
    await page.locator('[data-node="lnd-1"][data-look="keyless"]').waitFor();
    assert.equal(
      await title.textContent(),
      "Split brain: lnd-1 and lnd-2 are both acting as leader.",
    );

    await page.keyboard.press("Home");
    await page.locator("[data-part=past]").waitFor();
    assert.equal(await title.textContent(), "No leader yet.");
    await page.keyboard.press("End");
    await page.locator('[data-node="lnd-1"][data-look="keyless"]').waitFor();

    await page.getByRole("button", { name: /lnd-1 partitioned from etcd/ }).click();
    await page.locator('[data-node="lnd-1"][data-look="failing"]').waitFor();
    await page.locator('[data-deed="heal lnd-1:etcd"]').click();
    await page.locator('[data-node="lnd-1"][data-look="leads"]').waitFor();
    await page.getByText("Earlier runs").waitFor();
    assert.match(page.url(), /do=66s\.cut\.lnd-1:etcd,\d+(ms|s)\.heal\.lnd-1:etcd/);
    assert.deepEqual(errors, []);
    assert.ok(site.requests.every((path) => path.startsWith("/some/folder/")));
  });

  test("a seed gives the same events in the browser as in Node", async () => {
    await using opened = await openPage(site.url);
    const steps = [{ atMs: 20_000, step: { kill: "lnd-1" } }];
    const spec = { scenario: playgroundScenario(5, "10s"), seed: 42, steps };
    const run = await startRun(spec);
    await run.runTo(300_000);
    const events = await opened.page.evaluate(
      async (asked) => {
        const { Worker } = globalThis as unknown as BrowserThreads;
        const worker = new Worker("simulation.js", { type: "module" });
        const answer = new Promise<Answered>((resolve) => {
          worker.onmessage = ({ data }) => resolve(data);
        });
        worker.postMessage(asked);
        return (await answer).answer.events;
      },
      { id: 1, ask: "run", spec, untilMs: 300_000 },
    );
    assert.ok(run.events.some(({ kind }) => kind === "failover"));
    assert.deepEqual(events, run.events);
  });

  test("the player is accessible by keyboard and screen reader, in light and dark mode", async () => {
    for (const place of [
      "#seed=1&do=66s.cut.lnd-1:etcd&at=130s",
      "#members=3&seed=1&ttl=6s&do=20s.cut.*:etcd-1&at=40s",
    ]) {
      await using opened = await openPage(`${site.url}${place}`);
      const { page } = opened;
      await page.locator("[data-look=leads]").first().waitFor();
      await page.evaluate(readFileSync(require.resolve("axe-core/axe.min.js"), "utf8"));
      for (const colorScheme of ["light", "dark"] as const) {
        await page.emulateMedia({ colorScheme });
        const found = await page.evaluate(async () => {
          const { axe } = globalThis as unknown as { readonly axe: typeof import("axe-core") };
          const { violations } = await axe.run();
          return violations.map(
            ({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join()}`,
          );
        });
        assert.deepEqual(found, [], `${place}, ${colorScheme}`);
      }
    }
  });

  test("an etcd of three members is chosen, and its members are broken on a phone, too", async () => {
    await using opened = await openPage(`${site.url}#seed=1&at=20s`);
    const { page, errors } = opened;
    await page.locator("[data-look=leads]").waitFor();
    assert.equal(await page.locator("[data-member]").count(), 0);
    await page.getByText("Cluster settings").click();
    await page.getByLabel("etcd members").selectOption("3");
    await page.locator("[data-member][data-look=leads]").waitFor();
    assert.match(page.url(), /members=3/);

    await page.setViewportSize({ width: 390, height: 844 });
    await page.locator('[data-member="etcd-1"]').click();
    await page.getByRole("button", { name: "Break …" }).click();
    await page.locator('[data-part=sheet] [data-deed="pause etcd-1"]').click();
    await page.locator('[data-member="etcd-1"][data-look=frozen]').waitFor();
    const width = await page.evaluate("document.documentElement.scrollWidth");
    assert.equal(width, 390, "nothing is wider than the phone");
    assert.deepEqual(errors, []);
  });

  test("the timeline can be zoomed, panned and reset", async () => {
    await using opened = await openPage(`${site.url}#seed=1&do=66s.cut.lnd-1:etcd&at=130s`);
    const { page, errors } = opened;
    await page.locator("[data-look=keyless]").waitFor();
    const ruler = page.locator("[data-part=timeline]");
    const times = async () => ((await ruler.textContent()) ?? "").match(/[+−][\d.]+ s/g) ?? [];
    /** Presses keys, and waits until the ruler is drawn again. */
    const press = async (...keys: readonly string[]) => {
      const before = (await ruler.textContent()) ?? "";
      for (const key of keys) await page.keyboard.press(key);
      await ruler.filter({ hasNotText: before }).waitFor();
    };
    const wide = await times();
    for (let count = 0; count < 5; count++) await press("+");
    const near = await times();
    const span = (all: readonly string[]) => {
      const numbers = all.map((time) => Number.parseFloat(time.replace("−", "-")));
      return Math.max(...numbers) - Math.min(...numbers);
    };
    assert.ok(span(near) < span(wide) / 8, `${near} is nearer than ${wide}`);
    await press("0");
    assert.ok(span(await times()) >= 100, "all of the 130 s");
    assert.deepEqual(errors, []);
  });

  test("a run is saved as one page, which plays it without a server", async () => {
    using folder = temporaryFolder();
    await using opened = await openPage(`${site.url}#seed=1&do=66s.cut.lnd-1:etcd&at=130s`);
    const { page, errors } = opened;
    await page.locator("[data-look=keyless]").waitFor();
    await page.locator("[data-part=save]").click();
    const download = page.waitForEvent("download");
    await page.locator("button[value=page]").click();
    const file = join(folder.path, "run.html");
    await (await download).saveAs(file);
    await page.goto(pathToFileURL(file).href);
    await page.locator('[data-node="lnd-1"][data-look=keyless]').waitFor();
    assert.deepEqual(errors, []);
  });

  test("a race opens at its finding, lists each fault's effect, and shows only its own actors", async () => {
    await using opened = await openPage(`${site.url}#lessons`);
    const { page, errors } = opened;
    const text = writeTimeline(buildTimeline(...raceScript), { race: raceRecording });
    await page.locator(".path").waitFor();
    await page.evaluate(`{
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([${JSON.stringify(text)}], "race.jsonl"));
      dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
    }`);
    await page.locator("h2:focus", { hasText: "Failed: 1 finding" }).waitFor();
    await page.getByRole("heading", { name: "Split brain: two copies are working" }).waitFor();
    const shown = await page.locator("body").innerText();
    assert.match(shown, /worker <b>.*Fault 2 alone is enough.*copy-1 has no deadline/s);
    assert.doesNotMatch(shown, /etcd|lnd|Lightning|wallet/);
    await inEveryLook(page);
    await page.getByRole("button", { name: /Add latency.*passed: No effect/ }).click();
    await page.getByRole("heading", { name: "copy-1 is working." }).waitFor();
    await page.getByRole("button", { name: "Jump to finding" }).click();
    await page.locator('[data-node="copy-1"][data-look=keyless]').waitFor();
    assert.deepEqual(errors, []);
  });

  test("the page reports the invalid parts of a link", async () => {
    await using opened = await openPage(
      `${site.url}#nodes=3&colour=<b>red</b>&do=5s.explode.lnd-1`,
    );
    const alert = opened.page.locator(".problem");
    assert.match(
      (await alert.textContent()) ?? "",
      /colour is not a known parameter; do=5s\.explode\.lnd-1 is not a valid action/,
    );
    assert.deepEqual(opened.errors, []);
  });

  test("playback does not reset a choice that is still being made", async () => {
    await using opened = await openPage(`${site.url}#seed=1`);
    const { page } = opened;
    await page.getByRole("button", { name: "Pause" }).waitFor();
    const speed = page.getByLabel("Speed");
    await speed.focus();
    // Firefox selects an option of an open list first, and reports the change once the list closes.
    await speed.evaluate((select) => {
      select.value = "60";
    });
    await drawn(page);
    assert.equal(await speed.inputValue(), "60");
    await speed.blur();
    assert.equal(await speed.inputValue(), "10");
  });

  test("the list of shortcuts opens on a screen without a run", async () => {
    await using opened = await openPage(`${site.url}#lesson=basics`);
    const { page } = opened;
    await page.getByText("Lesson 0.").waitFor();
    await page.keyboard.press("?");
    assert.ok(await page.getByRole("dialog", { name: "Shortcuts" }).isVisible());
  });

  test("an earlier run outlasts a visit to the lessons", async () => {
    await using opened = await openPage(`${site.url}#seed=1&at=20s`);
    const { page } = opened;
    await page.locator("[data-look=leads]").waitFor();
    await page.keyboard.press("Shift+ArrowLeft");
    await page.keyboard.press("k");
    await page.getByText("Earlier runs").waitFor();
    await page.getByRole("link", { name: "Lessons" }).click();
    await page.getByRole("list", { name: "Core path" }).waitFor();
    await page.goBack();
    await page.locator("[data-look=dead]").waitFor();
    assert.ok(await page.getByText("Earlier runs").isVisible());
  });
});

describe("the player beside a running cluster, and with a recording", options, () => {
  test("faults are injected into a live cluster, and its history is browsed while it runs", async () => {
    await using up = leaderlab(["up", "--json", "--ttl", longTtl, ...freePorts]);
    const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/));
    await using opened = await openPage(`${webUrl}learn/#live`);
    const { page, errors } = opened;
    await page.locator('[data-node="lnd-1"][data-look="leads"]').waitFor();
    await page.getByRole("button", { name: "Full timeline" }).click();
    // Chromium does not log a blocked `eval` that a script catches, but Firefox does.
    await page.addInitScript(
      'addEventListener("securitypolicyviolation", (event) => console.error(event.blockedURI))',
    );
    await page.reload();
    await page.getByRole("slider", { name: "Moment" }).waitFor();
    await page.locator('[data-node="lnd-1"]').click();
    await page.locator('[data-deed="kill lnd-1"]').click();
    await page.locator('[data-node="lnd-1"][data-look="dead"]').waitFor();
    await awaitLeaseExpiry(up, webUrl);
    await page.locator('[data-node="lnd-2"][data-look="leads"]').waitFor();
    await page.getByRole("button", { name: /lnd-1 was killed/ }).click();
    await page.locator("[data-part=past]").waitFor();
    assert.equal(
      await page.locator("[data-deed], .steps").count(),
      0,
      "the past cannot be changed",
    );
    await page.getByRole("button", { name: "Go live" }).click();
    await page.locator('[data-node="lnd-2"][data-look="leads"]').waitFor();
    // Only a page that follows the lab again shows an event that happens after the click.
    await fetch(`${webUrl}api/nodes/lnd-3/kill`, { method: "POST" });
    await page.locator('[data-node="lnd-3"][data-look="dead"]').waitFor();
    await page.locator('[data-deed="start lnd-1"]').waitFor();
    assert.deepEqual(errors, []);
  });

  test("a playground's recording is shown, and an invalid one is rejected", async () => {
    using folder = temporaryFolder();
    const file = join(folder.path, "run.jsonl");
    const run = startCluster({ runtime: "memory", seed: 4, nodes: 3 });
    await using cluster = await run;
    await cluster.time.advance(2000);
    await cluster.node("lnd-1").kill();
    await cluster.time.advance(10_000);
    writeFileSync(file, writeTimeline(cluster.timeline.events));
    await using replay = leaderlab(["replay", "--page", "--port", "0", file]);
    const [url = ""] = /http:\S+/.exec(await replay.line(/events at/)) ?? [];
    await using opened = await openPage(url);
    await opened.page.locator('[data-node="lnd-2"][data-look="leads"]').waitFor();
    await opened.page.getByText("Recording (read-only)").waitFor();
    assert.deepEqual(opened.errors, []);

    await opened.page.goto(new URL("#file=missing.jsonl", url).href);
    await opened.page.getByText("missing.jsonl could not be loaded (HTTP 404)").waitFor();

    writeFileSync(file, "no timeline\n");
    const refused = leaderlab(["replay", "--page", file]);
    assert.equal((await refused.ended).code, 2);
    assert.match(refused.output, /run\.jsonl:1:\d+: /);
  });
});
