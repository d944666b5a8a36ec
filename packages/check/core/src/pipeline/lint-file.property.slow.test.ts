import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile, proposeFixes } from "@leaderlab/check-lint";
import { SourceError } from "@leaderlab/check-model";
import * as fc from "fast-check";
import { fixtures } from "../testing/fixtures.ts";

const settings = { contract: "serving" } as const;
const kinds = ["kubernetes", "compose", "script"] as const;

/** Lints and fixes; only a SourceError is allowed to come out. */
async function survives(text: string, kind: (typeof kinds)[number]): Promise<void> {
  const source = { file: "any.yaml", text };
  try {
    await judgeFile(source, { ...settings, kind });
    await proposeFixes(source, { ...settings, kind });
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    assert.notEqual(error.message, "");
  }
}

const values = fc.oneof(
  fc.constantFrom(
    "5",
    "-1",
    "true",
    "null",
    "~",
    "[]",
    "{}",
    '""',
    "lnd",
    "[a, b]",
    "{a: 1}",
    "!!int x",
    "&a x",
    "*a",
  ),
  fc.string({ maxLength: 12 }),
);

/** Files of the collection with one or more lines removed, duplicated, indented or changed. */
const mutated = fc
  .record({
    source: fc.constantFrom(...fixtures.map(({ source }) => source.text)),
    changes: fc.array(
      fc.record({ at: fc.nat({ max: 60 }), how: fc.nat({ max: 5 }), value: values }),
      { minLength: 1, maxLength: 4 },
    ),
  })
  .map(({ source, changes }) => {
    const lines = source.split("\n");
    for (const { at, how, value } of changes) {
      const index = at % lines.length;
      const line = lines[index] ?? "";
      if (how === 0) lines.splice(index, 1);
      else if (how === 1) lines.splice(index, 0, line);
      else if (how === 2) lines[index] = ` ${line}`;
      else if (how === 3) lines[index] = line.replace(/:.*$/, `: ${value}`);
      else if (how === 4) lines[index] = line.replace(/\w+(?=\W*$)/, value);
      else lines[index] = line.slice(0, at % (line.length + 1));
    }
    return lines.join("\n");
  });

test("no manifest, compose file or script makes the linter or the fixer crash", async () => {
  await fc.assert(
    fc.property(
      mutated,
      fc.constantFrom(...kinds),
      async (text, kind) => await survives(text, kind),
    ),
    { numRuns: 250 },
  );
});

const json = fc.letrec<{ node: unknown; probe: unknown }>((tie) => ({
  node: fc.oneof(
    { depthSize: "small" },
    fc.constantFrom(null, true, 1, -1, 1.5, "", "lnd", "Always", "lncli state | grep -q A"),
    fc.array(tie("node"), { maxLength: 3 }),
    fc.dictionary(
      fc.constantFrom(
        "exec",
        "command",
        "port",
        "ports",
        "name",
        "image",
        "httpGet",
        "path",
        "env",
        "__proto__",
        "toString",
        "containers",
      ),
      tie("node"),
      { maxKeys: 4 },
    ),
  ),
  probe: fc.dictionary(
    fc.constantFrom(
      "exec",
      "httpGet",
      "tcpSocket",
      "grpc",
      "periodSeconds",
      "timeoutSeconds",
      "successThreshold",
      "terminationGracePeriodSeconds",
    ),
    tie("node"),
    { maxKeys: 4 },
  ),
}));

test("no substituted value makes the linter crash", async () => {
  const pods = fc
    .record({ node: json.node, probe: json.probe, place: fc.nat({ max: 5 }) })
    .map(({ node, probe, place }) => {
      const container = { name: "lnd", image: "lnd", readinessProbe: probe };
      const spec = {
        containers: place === 0 ? node : [container],
        initContainers: place === 1 ? node : [],
      };
      const pod = {
        apiVersion: "v1",
        kind: "Pod",
        metadata: place === 2 ? node : {},
        spec: place === 3 ? node : spec,
      };
      const list = { apiVersion: "v1", kind: "List", items: place === 4 ? node : [pod] };
      return JSON.stringify(place === 5 ? { services: { lnd: { healthcheck: node } } } : list);
    });
  await fc.assert(
    fc.property(pods, async (text) => {
      await survives(text, "kubernetes");
      await survives(text, "compose");
    }),
    { numRuns: 800 },
  );
});

test("no text at all makes the linter crash", async () => {
  const pieces = fc.array(
    fc.constantFrom(
      ..."if then fi while do done case esac in ( ) { } | & ; ;; && || < > << <<< $( ` ' \" $(( )) $\u007b } \\ ! [[ ]] [ ] # \n lncli state grep -q -E A* [[:alpha:]] (a|b)+ \\K jq .state exit set -e pipefail".split(
        " ",
      ),
      "\n",
      "x=$(lncli state)",
    ),
    { maxLength: 25 },
  );
  await fc.assert(
    fc.property(
      fc.oneof(
        fc.string(),
        pieces.map((words) => words.join(" ")),
      ),
      async (text) => {
        for (const kind of kinds) await survives(text, kind);
      },
    ),
    { numRuns: 1200 },
  );
});

test("a field unknown to Kubernetes is reported, with its position and the likely field", async () => {
  const known = ["periodSeconds", "timeoutSeconds", "failureThreshold", "initialDelaySeconds"];
  const misspelt = fc
    .record({
      name: fc.constantFrom(...known),
      at: fc.nat({ max: 10 }),
      char: fc.constantFrom("x", "Z"),
    })
    .map(({ name, at, char }) => ({
      name,
      written: name.slice(0, at) + char + name.slice(at + 1),
    }));
  await fc.assert(
    fc.property(misspelt, async ({ name, written }) => {
      const text = `apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - name: lnd\n    livenessProbe: {exec: {command: [lncli, state]}, ${written}: 7}\n`;
      const { unjudged: notices = [] } = await judgeFile({ file: "p.yaml", text }, settings);
      assert.equal(notices.length, 1);
      assert.match(
        notices[0]?.message ?? "",
        new RegExp(`no field "${written}" in .* \\(did you mean ${name}\\?\\)`),
      );
      assert.equal(notices[0]?.position?.line, 6);
    }),
  );
});

test("fixing leaves the rest of a file unchanged, and is idempotent", async () => {
  const noise = fc.constantFrom(
    "# words: [\r\n",
    "# é ☃\n",
    "\n\n",
    "---\napiVersion: v1\nkind: Service\nspec: {a:   1}\n---\n",
    "",
  );
  await fc.assert(
    fc.property(
      noise,
      fc.constantFrom(...fixtures.filter(({ kind }) => kind === "kubernetes")),
      async (before, fixture) => {
        const file = fixture.source.file;
        const { contract } = fixture;
        const alone = (await proposeFixes(fixture.source, { contract })).text;
        const fixed = (
          await proposeFixes({ file, text: before + fixture.source.text + before }, { contract })
        ).text;
        assert.equal(fixed, before + alone + before);
        assert.equal((await proposeFixes({ file, text: fixed }, { contract })).text, fixed);
      },
    ),
    { numRuns: 40 },
  );
});
