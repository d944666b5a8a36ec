/** Plays one incident on real programs, and prints a line of JSON for each watchdog that it used. See README.md. */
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

const otherIncidents: Record<string, (environment: Environment, count: number) => Promise<object>> =
  {
    maintenance: playMaintenance,
    "killed-migration": playKilledMigration,
  };

const [name = "", rounds = "1", earlierScript] = process.argv.slice(2);
const [incident, playOther] = [ldkIncidents[name], otherIncidents[name]];
if (
  !(incident ?? playOther) ||
  !/^[1-9]\d*$/.test(rounds) ||
  (incident?.upgrades && !earlierScript)
) {
  const names = Object.keys({ ...ldkIncidents, ...otherIncidents }).join(", ");
  console.error(`Usage: play.ts INCIDENT [ROUNDS [EARLIER_WATCHDOG]]\nIncidents: ${names}`);
  process.exit(2);
}

/** Plays the incident, and returns what was seen with each watchdog. */
async function play(environment: Environment): Promise<Map<string, object | undefined>> {
  if (incident) return playRounds(incident, Number(rounds), environment, earlierScript);
  return new Map([[watchdogScript, await playOther?.(environment, Number(rounds))]]);
}

const versions = new Map(
  [watchdogScript, earlierScript ?? watchdogScript].map((script) => [script, readVersions(script)]),
);
const folder = temporaryFolder();
const resources: AsyncDisposable[] = [];
const defer: Environment["defer"] = (resource) => {
  resources.unshift(resource);
  return resource;
};
try {
  const etcd = defer(await EtcdCluster.start(folder.path));
  const interrupted = new Promise<never>((_resolve, reject) => {
    for (const signal of ["SIGINT", "SIGTERM"])
      process.once(signal, () => reject(new Error(signal)));
  });
  const results = await Promise.race([play({ folder: folder.path, etcd, defer }), interrupted]);
  const load = Math.round(loadavg()[0] ?? 0);
  for (const [script, seen] of results)
    console.log(JSON.stringify({ incident: name, programs: versions.get(script), load, seen }));
} catch (error) {
  console.error(error);
  process.exitCode = 1;
} finally {
  for (const resource of resources) await resource[Symbol.asyncDispose]();
  folder[Symbol.dispose]();
}
// Exit explicitly, because an interrupted incident is still running.
process.exit();
