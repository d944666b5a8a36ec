import { getVocabulary, redactMessage } from "@leaderlab/check-lint";
import {
  type CheckReport,
  type Edit,
  type Finding,
  findSecretValues,
  type ProbeAction,
  Redactor,
  type Requirement,
  SourcePositions,
  type SourceText,
} from "@leaderlab/check-model";
import { isSecretName, secretPlaceholder } from "@leaderlab/secrets";

/** Hides secrets in every field of a report that can quote a checked file or a probe's output. */
export function redactReport(
  report: CheckReport,
  source: SourceText,
  redactor = new Redactor(),
): CheckReport {
  redactor.learn(source);
  const redact = (text: string) => redactor.redact(text, getVocabulary());
  const redactProse = (text: string) => redactMessage(text, redactor);
  const exposesSecret = createEditFilter(source, redact);
  const redactFinding = ({ edits, ...finding }: Finding): Finding => ({
    ...finding,
    message: redactProse(finding.message),
    advice: redactProse(finding.advice),
    // A redacted edit would corrupt the file, so such a fix is left out. `leaderlab fix --write` still applies it.
    ...(edits !== undefined && !edits.some(exposesSecret) && { edits }),
  });
  const redactRequirement = (item: Requirement) => ({ ...item, detail: redactProse(item.detail) });
  return {
    ...report,
    probes: report.probes.map((item) => ({ ...item, action: redactAction(item.action, redact) })),
    findings: report.findings.map(redactFinding),
    notices: report.notices.map((item) => ({ ...item, message: redactProse(item.message) })),
    tables: report.tables.map((table) => ({
      ...table,
      rows: table.rows.map((row) => ({
        ...row,
        runs: row.runs.map((run) => ({ ...run, output: redact(run.output) })),
      })),
    })),
    scenarios: report.scenarios.map((scenario) => ({
      ...scenario,
      demands: scenario.demands.map(redactRequirement),
      ...(scenario.tolerated && { tolerated: scenario.tolerated.map(redactRequirement) }),
    })),
    problems: report.problems.map(redactProse),
    ...(report.routes && {
      routes: report.routes.map((route) => ({
        ...route,
        links: route.links.map(({ text, advice, ...link }) => ({
          ...link,
          text: redactProse(text),
          ...(advice !== undefined && { advice: redactProse(advice) }),
        })),
      })),
    }),
    ...(report.survivals && {
      survivals: report.survivals.map((survival) => ({
        ...survival,
        answers: survival.answers.map((item) => ({ ...item, detail: redactProse(item.detail) })),
      })),
    }),
  };
}

function createEditFilter(source: SourceText, redact: (text: string) => string) {
  const positions = new SourcePositions(source);
  const secretRanges = [...findSecretValues(source)].map(({ range }) => range);
  return ({ position, text }: Edit): boolean => {
    const [at] = positions.offsetsOf(position);
    const isInSecret = secretRanges.some(([start, end]) => start <= at && at < end);
    return redact(text) !== text || (position.file === source.file && isInSecret);
  };
}

function redactAction(action: ProbeAction, redact: (text: string) => string): ProbeAction {
  if (action.kind === "exec") return { ...action, command: action.command.map(redact) };
  if (action.kind !== "http") return action;
  const headers = action.headers.map(
    ([name, value]) => [name, isSecretName(name) ? secretPlaceholder : redact(value)] as const,
  );
  return { ...action, path: redact(action.path), headers };
}
