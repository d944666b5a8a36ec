/** Plays one incident on real programs, and prints a line of JSON for each watchdog or database that it used. See README.md. */
import { loadavg } from "node:os";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { type Environment, type Setup, tableKinds, walletKinds } from "./environment.ts";
import { EtcdCluster } from "./etcd-cluster.ts";
import { watchdogScript } from "./guarded-process.ts";
import { playKilledMigration } from "./killed-migration.ts";
import { ldkIncidents } from "./ldk-incidents.ts";
import { playLostBackend } from "./lost-backend/play-lost-backend.ts";
import { playMaintenance } from "./maintenance.ts";
import { operations } from "./operations/incidents.ts";
import { outages } from "./outages/outages.ts";
import { playOutage } from "./outages/play-outage.ts";
import { playRounds } from "./play-rounds.ts";
import { readVersions } from "./programs.ts";
import { playRefunds } from "./refunds/play-refunds.ts";
import { ResourceStack } from "./resource-stack.ts";
import { playSignals } from "./signals/play-signals.ts";
import { playStores } from "./stores/play-stores.ts";
import { playFailedUpgrade } from "./upgrades/play-failed-upgrade.ts";
import { playOlderStandby } from "./upgrades/play-older-standby.ts";
import { playUpgrades } from "./upgrades/play-upgrades.ts";
import { migrateByHand, restartInTurn } from "./upgrades/upgrade-steps.ts";
import { playMigration } from "./used-node/play-migration.ts";
import { createSnapshot, readSnapshotSize } from "./used-node/snapshot.ts";

const otherIncidents: Record<string, (environment: Environment, count: number) => Promise<object>> =
  {
    maintenance: playMaintenance,
    "killed-migration": playKilledMigration,
    signals: playSignals,
    "to-native-sql": playMigration.bind(undefined, false),
    "to-native-sql-killed": playMigration.bind(undefined, true),
    upgrade: playUpgrades.bind(undefined, restartInTurn),
    "upgrade-by-hand": playUpgrades.bind(undefined, migrateByHand),
    "upgrade-failed": playFailedUpgrade,
    "upgrade-incomplete": playOlderStandby,
    ...operations,
    ...Object.fromEntries(
      Object.entries(outages).map(([name, outage]) => [name, playOutage.bind(undefined, outage)]),
    ),
  };

function exitWithUsage(): never {
  console.error(`Usage: play.ts INCIDENT [ROUNDS [EARLIER_WATCHDOG]] [--snapshot FOLDER] [--tables ${tableKinds.join("|")}] [--wallet ${walletKinds.join("|")}] [--latency MS]
       play.ts upgrade|upgrade-by-hand|upgrade-failed|upgrade-incomplete [ROUNDS] --from EARLIER_LND [OPTIONS]
       play.ts snapshot SIZE --snapshot NEW_FOLDER
Incidents: ${names.join(", ")}`);
  process.exit(2);
}

function readArguments() {
  const text = { type: "string" } as const;
  const options = { snapshot: text, tables: text, wallet: text, latency: text, from: text };
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch {
    return exitWithUsage();
  }
}

const withoutCluster = ["refunds", "lost-backend", "stores"];
const names = [...Object.keys({ ...ldkIncidents, ...otherIncidents }), ...withoutCluster];
const { values, positionals } = readArguments();
const [name = "", rounds = "1", earlierScript] = positionals;
const [incident, playOther] = [ldkIncidents[name], otherIncidents[name]];
const setup: Setup = {
  tables: tableKinds.find((kind) => kind === (values.tables ?? "native-sql")) ?? exitWithUsage(),
  wallet: walletKinds.find((kind) => kind === (values.wallet ?? "key-value")) ?? exitWithUsage(),
  snapshot: values.snapshot && resolve(values.snapshot),
  earlierLnd: values.from,
  latencyMs: Number(values.latency ?? 0),
};
const isKnown = name === "snapshot" ? setup.snapshot : names.includes(name);
const hasNumbers = /^[1-9]\d*$/.test(rounds) && /^\d+$/.test(values.latency ?? "0");
if (!isKnown || !hasNumbers || (incident?.upgrades && !earlierScript)) exitWithUsage();
if (name.startsWith("upgrade") !== (values.from !== undefined)) exitWithUsage();
/** These incidents create their own nodes, so no option applies to them. */
const hasOwnNodes = ["maintenance", "killed-migration", "signals", ...withoutCluster].includes(
  name,
);
if (hasOwnNodes && Object.keys(values).length > 0) exitWithUsage();

/** Plays the incident, and returns what was seen with each watchdog or database. */
async function play({ folder, defer }: ResourceStack): Promise<object[]> {
  const { snapshot, tables, wallet } = setup;
  if (name === "refunds") return playRefunds({ folder, defer }, Number(rounds));
  if (name === "lost-backend") return playLostBackend({ folder, defer });
  if (name === "stores") return playStores({ folder, defer });
  const scripts = [watchdogScript, earlierScript ?? watchdogScript];
  const versions = new Map(scripts.map((script) => [script, readVersions(script)]));
  if (name === "snapshot" && snapshot) {
    const seen = await createSnapshot({ folder, defer }, Number(rounds), snapshot);
    return [{ programs: versions.get(watchdogScript), seen }];
  }
  const history = snapshot ? readSnapshotSize(snapshot) : 0;
  const node = hasOwnNodes ? undefined : { tables, wallet, history };
  const environment = { folder, etcd: defer(await EtcdCluster.start(folder)), defer, setup };
  const results = incident
    ? await playRounds(incident, Number(rounds), environment, earlierScript)
    : new Map([[watchdogScript, await playOther?.(environment, Number(rounds))]]);
  return [...results].map(([script, seen]) => ({ programs: versions.get(script), node, seen }));
}

const resources = new ResourceStack();
try {
  const interrupted = new Promise<never>((_resolve, reject) => {
    for (const signal of ["SIGINT", "SIGTERM"])
      process.once(signal, () => reject(new Error(signal)));
  });
  const results = await Promise.race([play(resources), interrupted]);
  const load = Math.round(loadavg()[0] ?? 0);
  for (const result of results) console.log(JSON.stringify({ incident: name, load, ...result }));
} catch (error) {
  console.error(error);
  process.exitCode = 1;
} finally {
  await resources[Symbol.asyncDispose]();
}
// Exit explicitly, because an interrupted incident is still running.
process.exit();
