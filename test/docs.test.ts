import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import type { Command } from "../apps/cli/src/command-line/command-line.ts";
import { commands } from "../apps/cli/src/command-table.ts";
import { runAt } from "../apps/cli/src/testing/fake-terminal.ts";
import { contentsPath, isGuide, readContents } from "../scripts/manual/contents.ts";
import { listExamples, listExcerpts } from "../scripts/manual/example-links.ts";
import { referencePages } from "../scripts/write-reference.ts";
import { assertShows } from "./harness/sample-output.ts";
import { temporaryFolder } from "./harness/temporary-folder.ts";
import { withoutCode } from "./tidy/markdown.ts";
import { projectFiles, root } from "./tidy/source-files.ts";

const read = (path: string) => readFileSync(join(root, path), "utf8");
const pages = projectFiles().filter(({ path }) =>
  /^((docs|contributing)\/.*|[A-Z]+|.*\/README)\.md$/.test(path),
);

for (const [page, render] of Object.entries(referencePages)) {
  test(`${page} matches the code`, async () => {
    assert.ok(read(page) === (await render()), `${page} is stale: run npm run gen`);
  });
}

test("every link leads to a file, and to a heading in it", () => {
  const anchorsOf = (path: string) =>
    [...withoutCode(read(path)).matchAll(/^#+ (.*)/gm)].map(([, heading = ""]) =>
      heading
        .toLowerCase()
        .replace(/[^\w -]/g, "")
        .replaceAll(" ", "-"),
    );
  const broken = pages.flatMap(({ path, text }) => {
    const links = withoutCode(text)
      .replace(/`.*?`/g, "")
      .matchAll(/\]\(([^:#)\s]*)(?:#([^)]*))?\)/g);
    return [...links].flatMap(([link, file, anchor]) => {
      const target = file ? join(dirname(path), file) : path;
      const exists =
        existsSync(join(root, target)) && (!anchor || anchorsOf(target).includes(anchor));
      return exists ? [] : [`${path}: ${link}`];
    });
  });
  assert.deepEqual(broken, []);
});

test("the table of contents, which is the site's sidebar, lists every page of the manual once", () => {
  const isManual = (path: string) => path.startsWith("docs/") && path !== contentsPath;
  const listed = readContents(read).flatMap((section) => section.pages);
  const manual = pages.map(({ path }) => path).filter(isManual);
  assert.ok(manual.includes("docs/guides/start.md"));
  assert.deepEqual(
    listed
      .map(({ path }) => path)
      .filter(isManual)
      .sort(),
    manual.sort(),
  );
  assert.ok(read("README.md").includes(`(${contentsPath})`), "the README links to it");
});

test("the table of contents lists each guide by its title", () => {
  const guides = readContents(read)
    .flatMap((section) => section.pages)
    .filter(({ path }) => isGuide(path));
  assert.deepEqual(
    guides.map(({ title }) => `# ${title}`),
    guides.map(({ path }) => read(path).split("\n")[0]),
  );
});

/** Returns the table rows that have more or fewer cells than their table's header. */
function findRaggedRows(text: string): readonly string[] {
  // GitHub splits cells at every unescaped bar, even inside backticks.
  const countCells = (row: string) => row.trim().split(/(?<!\\)\|/).length;
  const tables = withoutCode(text).match(/^ *\|.*(?:\n.*\S.*)*/gm) ?? [];
  return tables.flatMap((table) => {
    const [header = "", ...rows] = table.split("\n");
    return rows.filter((row) => countCells(row) !== countCells(header));
  });
}

test("every row of a table has as many cells as its header", () => {
  const sample = "| a | b |\n|---|---|\n| 1 \\| 2 | 3 |\n| `1 | 2` | 3 |\n| 1 |\ntext\n\ntext\n";
  assert.deepEqual(findRaggedRows(sample), ["| `1 | 2` | 3 |", "| 1 |", "text"]);
  assert.deepEqual(
    pages.flatMap(({ path, text }) => findRaggedRows(text).map((row) => `${path}: ${row}`)),
    [],
  );
});

test("every file in examples/ is included by a page", () => {
  const included = pages.flatMap(({ text }) => listExamples(text));
  // The guide runs `check` on this folder, whose files repeat those of examples/cluster.
  const isExample = (path: string) => /^examples\/(?!two-hosts\/)/.test(path);
  const files = projectFiles().filter(({ path }) => isExample(path));
  assert.deepEqual(
    files.map(({ path }) => path).filter((path) => !included.includes(path)),
    [],
  );
});

test("an example that is not folded away has an excerpt", () => {
  const missing = pages.flatMap(({ path, text }) => {
    const excerpted = listExcerpts(text).map((excerpt) => excerpt.path);
    return listExamples(text.replace(/<details>.*?<\/details>/gs, ""))
      .filter((example) => !excerpted.includes(example))
      .map((example) => `${path}: ${example}`);
  });
  assert.deepEqual(missing, []);
});

test("every excerpt has the lines of its example, apart from indentation and marked gaps", () => {
  const unindent = (code: string) => code.replace(/^ +/gm, "");
  const excerpts = pages.flatMap(({ text }) => listExcerpts(text));
  assert.ok(excerpts.length > 0);
  for (const { path, code } of excerpts)
    for (const part of unindent(code).split(/^(?:\/\/|#) …$/m))
      assert.ok(unindent(read(path)).includes(part.trim()), `${path} does not have:\n${part}`);
});

test("every flag in a documented command line exists", async () => {
  const unknown: string[] = [];
  for (const [name, row] of Object.entries(commands)) {
    const { line }: Command = await row.load();
    if (line === undefined) continue;
    // test/data records the command lines with which earlier releases wrote their files.
    for (const { path, text } of pages.filter((page) => !page.path.startsWith("test/data/"))) {
      for (const [call] of text.matchAll(new RegExp(`leaderlab ${name} [^\`'"#|&\n]*`, "g"))) {
        const flags = call.replace(/ -- .*/, "").match(/(?<= --)[\w.-]+/g) ?? [];
        if (flags.some((flag) => flag !== "help" && !(flag in line.flags)))
          unknown.push(`${path}: ${call}`);
      }
    }
  }
  assert.deepEqual(unknown, []);
});

/** Returns the sample output that follows a command on a page. */
function readSampleOutput(page: string, command: string): string {
  const text = read(page);
  assert.ok(text.includes(command), `${page} does not have ${command}`);
  return /\n\n```\n(.*?)\n```/s.exec(text.slice(text.indexOf(command)))?.[1] ?? "";
}

test("the outage in docs/guides/scenarios.md prints what the page shows, and so does its fix", async () => {
  const [page, example] = ["docs/guides/scenarios.md", "examples/scenarios/last-night.yaml"];
  const outage = await runAt(["scenario", "run", join(root, example)]);
  assert.deepEqual(outage.ending, { code: 1 });
  assertShows(outage.stdout, readSampleOutput(page, "scenario run last-night.yaml\n"));

  using folder = temporaryFolder();
  const fixed = join(folder.path, "last-night.yaml");
  const text = read(example).replace("ttl: 30s", "ttl: 90s");
  writeFileSync(fixed, text.replace("interval: 1m", "interval: 10s"));
  assert.deepEqual((await runAt(["scenario", "run", fixed])).ending, { code: 0 });

  // The first run is the worst, and the other 19 would take too long here.
  const search = await runAt(["scenario", "run", fixed, "--phases", "1"]);
  assertShows(search.stdout, readSampleOutput(page, "--phases 20").split("\n", 2).join("\n"));
});

test("the example of scripted etcd clients passes", async () => {
  const path = join(root, "examples/scenarios/etcd-clients.yaml");
  assert.deepEqual((await runAt(["scenario", "run", path])).ending, { code: 0 });
});

test("timing prints what docs/guides/timing.md shows for its lnd.conf", async () => {
  const limits = "--max-outage 5m --max-overlap 1m";
  const path = join(root, "examples/scenarios/lnd.conf");
  for (const [command, flags] of [
    ["timing lnd.conf\n", []],
    [limits, limits.split(" ")],
  ] as const) {
    const { stdout } = await runAt(["timing", path, "--simulate=0", ...flags]);
    assertShows(
      stdout.replace(path, "lnd.conf"),
      readSampleOutput("docs/guides/timing.md", command),
    );
  }
});
