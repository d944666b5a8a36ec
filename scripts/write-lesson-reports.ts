/**
 * Compares each recording of real lnd that a lesson links to with its prediction, and writes the
 * reports. That takes a few minutes, so `npm run gen` leaves it out. Run `npm run gen:reports` when
 * test/lesson-reports.test.ts says that a report is out of date.
 */
import { writeFileSync } from "node:fs";
import { writeReport } from "@leaderlab/experiments/comparison";
import { predict } from "@leaderlab/experiments/predict";
import { realRuns, reportFileName } from "../apps/page/src/course/real-runs.ts";
import {
  buildReport,
  readRecordedIncident,
  reportFolder,
} from "../test/conformance/incidents/lesson-reports.ts";

for (const realRun of realRuns) {
  const incident = readRecordedIncident(realRun.incident);
  const report = buildReport(incident, await predict(incident.scenario));
  writeFileSync(new URL(reportFileName(realRun), reportFolder), writeReport(report));
  console.log(`${realRun.incident}: ${report.verdict}`);
}
