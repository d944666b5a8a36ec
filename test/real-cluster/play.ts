/** Plays one incident on real programs, and prints a line of JSON for each watchdog or database that it used. See README.md. */
import { loadavg } from "node:os";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import type { Environment } from "./channel-cluster.ts";
import { EtcdCluster } from "./etcd-cluster.ts";
import { watchdogScript } from "./guarded-process.ts";
import { playKilledMigration } from "./killed-migration.ts";
import { ldkIncidents } from "./ldk-incidents.ts";
import { playMaintenance } from "./maintenance.ts";
import { playRounds } from "./play-rounds.ts";
import { readVersions } from "./programs.ts";
import { playRefunds } from "./refunds/play-refunds.ts";

const otherIncidents: Record<string, (environment: Environment, count: number) => Promise<object>> =
  {
    maintenance: playMaintenance,
    "killed-migration": playKilledMigration,
  };

const [name = "", rounds = "1", earlierScript] = process.argv.slice(2);
const [incident, playOther] = [ldkIncidents[name], otherIncidents[name]];
const names = [...Object.keys({ ...ldkIncidents, ...otherIncidents }), "refunds"];
if (!names.includes(name) || !/^[1-9]\d*$/.test(rounds) || (incident?.upgrades && !earlierScript)) {
  console.error(
    `Usage: play.ts INCIDENT [ROUNDS [EARLIER_WATCHDOG]]\nIncidents: ${names.join(", ")}`,
  );
  process.exit(2);
}

/** Plays the incident, and returns what was seen with each watchdog or database. */
async function play(folder: string): Promise<{ programs: unknown; seen: unknown }[]> {
  if (name === "refunds") return playRefunds({ folder, defer }, Number(rounds));
  const scripts = [watchdogScript, earlierScript ?? watchdogScript];
  const versions = new Map(scripts.map((script) => [script, readVersions(script)]));
  const environment = { folder, etcd: defer(await EtcdCluster.start(folder)), defer };
  const results = incident
    ? await playRounds(incident, Number(rounds), environment, earlierScript)
    : new Map([[watchdogScript, await playOther?.(environment, Number(rounds))]]);
  return [...results].map(([script, seen]) => ({ programs: versions.get(script), seen }));
}

const folder = temporaryFolder();
const resources: AsyncDisposable[] = [];
const defer: Environment["defer"] = (resource) => {
  resources.unshift(resource);
  return resource;
};
try {
  const interrupted = new Promise<never>((_resolve, reject) => {
    for (const signal of ["SIGINT", "SIGTERM"])
      process.once(signal, () => reject(new Error(signal)));
  });
  const results = await Promise.race([play(folder.path), interrupted]);
  const load = Math.round(loadavg()[0] ?? 0);
  for (const { programs, seen } of results)
    console.log(JSON.stringify({ incident: name, programs, load, seen }));
} catch (error) {
  console.error(error);
  process.exitCode = 1;
} finally {
  for (const resource of resources) await resource[Symbol.asyncDispose]();
  folder[Symbol.dispose]();
}
// Exit explicitly, because an interrupted incident is still running.
process.exit();
