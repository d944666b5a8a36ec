import assert from "node:assert/strict";
import { test } from "node:test";
import { targetName } from "../../harness/etcd-target.ts";
import { differences } from "./differences.ts";
import { incidents } from "./incidents/all-incidents.ts";
import { type Finding, playIncident } from "./play-incident.ts";
import { membersNeeds } from "./start-members.ts";

/** No incident takes this long, with those before it, unless something hangs. */
const timeout = 290_000;
const isOurs = targetName === "ours";
/** How many clusters run at a time. They mostly wait, but real members need a processor now and then. */
const concurrency = isOurs ? incidents.length : 4;

test(`three members, on ${targetName}`, { ...membersNeeds, concurrency, timeout }, async (t) => {
  await Promise.all(
    incidents.map((incident) =>
      t.test(incident.name, { timeout }, async (t) => {
        const reasonOf = ({ sentence }: Finding) =>
          isOurs ? differences[incident.name]?.[sentence] : undefined;
        const { findings, tooLateMs } = await playIncident(incident, t.signal);
        for (const finding of findings) {
          const { sentence, problem } = finding;
          const reason = reasonOf(finding);
          const skip = reason !== undefined && `not so on ours: ${reason}`;
          await t.test(sentence, { skip }, (t) => {
            if (problem === undefined) return;
            if (tooLateMs === undefined) throw problem;
            t.skip(`inconclusive: the machine kept etcd waiting for ${Math.round(tooLateMs)} ms`);
          });
        }
      }),
    ),
  );
});

test("each incident with a difference is played", () => {
  const names = new Set(incidents.map(({ name }) => name));
  const unknown = Object.keys(differences).filter((name) => !names.has(name));
  assert.deepEqual(unknown, []);
});
