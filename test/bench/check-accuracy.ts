import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { CheckReport } from "@leaderlab/check-model";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

const keptSet = join(root, "test/data/blind-deployments");

/** An edit that breaks a sound deployment. */
interface Defect {
  readonly name: string;
  readonly deployment: string;
  /** Undefined if the deployment has the defect as it is written, and so is not sound. */
  readonly file?: string;
  readonly find?: string;
  readonly replace?: string;
}

interface Result {
  readonly name: string;
  readonly exitCode: number;
  /** The severity and rule of each finding, such as "error ROUTE001". */
  readonly findings: readonly string[];
}

function runCheck(folder: string, ...flags: readonly string[]) {
  const { stdout } = spawnSync(process.execPath, [leaderlabBin, "check", ".", "--json", ...flags], {
    cwd: folder,
    maxBuffer: 2 ** 26,
    encoding: "utf8",
  });
  return JSON.parse(stdout) as { exitCode: number; reports: readonly CheckReport[] };
}

/** Copies a deployment, and adds the files that `shared/copies.json` lists for it. */
function copyDeployment(deployments: string, deployment: string, target: string): void {
  cpSync(join(deployments, deployment), target, { recursive: true });
  const list = join(deployments, "shared/copies.json");
  if (!existsSync(list)) return;
  const copies: Record<string, string[]> = JSON.parse(readFileSync(list, "utf8"));
  for (const [file, paths] of Object.entries(copies)) {
    for (const path of paths.filter((one) => one.startsWith(`${deployment}/`)))
      cpSync(join(deployments, "shared", file), join(target, path.slice(deployment.length)));
  }
}

/** The deployments are labelled by how they fail over, and many have no safeguards or verify no server. */
const acceptedRisks = ["ROUTE011", "ROUTE015"].map((id) => `--ignore=${id}`);

/** Checks a copy of a deployment. */
function checkDeployment(deployments: string, deployment: string, defect?: Defect): Result {
  using folder = temporaryFolder();
  copyDeployment(deployments, deployment, folder.path);
  if (defect?.file !== undefined) {
    const path = join(folder.path, defect.file);
    const pieces = readFileSync(path, "utf8").split(defect.find ?? "");
    assert.equal(pieces.length, 2, `${defect.name} must match its file exactly once`);
    writeFileSync(path, pieces.join(defect.replace ?? ""));
  }
  const { exitCode, reports } = runCheck(folder.path, ...acceptedRisks);
  const findings = reports.flatMap((report) => report.findings);
  const result = {
    name: defect?.name ?? deployment,
    exitCode,
    findings: [...new Set(findings.map(({ severity, rule }) => `${severity} ${rule}`))].sort(),
  };
  console.log(JSON.stringify(result));
  return result;
}

/** Renders a table row with the number of results that had each exit code. */
function renderRow(name: string, results: readonly Result[]) {
  const counts = [0, 2, 1].map(
    (code) => results.filter((result) => result.exitCode === code).length,
  );
  return `| ${results.length} ${name} | ${counts.join(" | ")} |`;
}

/**
 * Checks every deployment and defect of a folder with a defects.json, prints each result, and returns a
 * table. Whether a finding names a defect's cause is left to the reader.
 */
export function measureCheck(deployments = keptSet): string {
  const { skip } = needs(parts.haproxy, parts.caddy, parts.helm, parts.kustomize);
  if (skip) throw new Error(skip);
  const defects: readonly Defect[] = JSON.parse(
    readFileSync(join(deployments, "defects.json"), "utf8"),
  );
  const isSound = (name: string) =>
    !defects.some(({ deployment, file }) => deployment === name && file === undefined);
  const names = [...new Set(defects.map(({ deployment }) => deployment))].filter(isSound);
  const sound = names.map((name) => checkDeployment(deployments, name));
  const broken = defects.map((defect) => checkDeployment(deployments, defect.deployment, defect));
  return [
    "| | exit code 0 | inconclusive | broken |",
    "|---|---|---|---|",
    renderRow("sound clusters", sound),
    renderRow("defects", broken),
  ].join("\n");
}
