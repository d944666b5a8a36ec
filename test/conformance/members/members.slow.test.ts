import assert from "node:assert/strict";
import { test } from "node:test";
import { targetName } from "../../harness/etcd-target.ts";
import { differences } from "./differences.ts";
import { incidents } from "./incidents/all-incidents.ts";
import { type Finding, playIncident } from "./play-incident.ts";
import { membersNeeds } from "./start-members.ts";

/** The timeout includes the time spent queued behind other incidents. */
const timeout = 290_000;
const isOurs = targetName === "ours";
/** The number of concurrent clusters. They are mostly idle, but real members need some CPU. */
const concurrency = isOurs ? incidents.length : 4;

test(`three members, on ${targetName}`, { ...membersNeeds, concurrency, timeout }, async (t) => {
  await Promise.all(
    incidents.map((incident) =>
      t.test(incident.name, { timeout }, async (t) => {
        const reasonOf = ({ sentence }: Finding) =>
          isOurs ? differences[incident.name]?.[sentence] : undefined;
        const findings = await playIncident(incident, t.signal);
        for (const finding of findings) {
          const { sentence, problem } = finding;
          const reason = reasonOf(finding);
          const skip = reason !== undefined && `not so on ours: ${reason}`;
          await t.test(sentence, { skip }, () => {
            if (problem !== undefined) throw problem;
          });
        }
      }),
    ),
  );
});

test("every listed difference belongs to an incident that runs", () => {
  const names = new Set(incidents.map(({ name }) => name));
  const unknown = Object.keys(differences).filter((name) => !names.has(name));
  assert.deepEqual(unknown, []);
});
