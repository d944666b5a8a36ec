import type { Finding, LintSettings, RuleId } from "@leaderlab/check-model";
import { judgeFile } from "../analysis/judge-file.ts";
import { manifest } from "./manifest.ts";

/** Creates a linter that reports only the given rules, so that adding a rule does not break other tests. */
export function createRuleLinter(...ids: readonly RuleId[]) {
  const isSelected = ({ rule }: Finding) => ids.length === 0 || ids.includes(rule);
  const lint = async (text: string, settings: Partial<LintSettings> = {}) => {
    const source = { file: "x", text };
    const withDefaults = {
      contract: "serving",
      kind: "script",
      role: "readiness",
      ...settings,
    } as const;
    const linted = await judgeFile(source, withDefaults);
    return { ...linted, findings: linted.findings.filter(isSelected) };
  };
  const rules = async (text: string, settings: Partial<LintSettings> = {}) =>
    (await lint(text, settings)).findings.map(({ rule }) => rule);
  const inManifest = async (
    probe: string,
    options: Partial<Parameters<typeof manifest>[0]> = {},
  ) => {
    const source = { file: "m.yaml", text: manifest({ probe: [probe], ...options }) };
    return (await judgeFile(source, { contract: "serving" })).findings.filter(isSelected);
  };
  return { lint, rules, inManifest };
}

export const curl = "curl -s -k https://localhost:8080/v1/state";
