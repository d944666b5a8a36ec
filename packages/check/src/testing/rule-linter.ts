import { judgeFile } from "../check/judge-file.ts";
import type { LintSettings } from "../model/file-kind.ts";
import type { Finding } from "../model/finding.ts";
import type { RuleId } from "../model/rule-id.ts";
import { manifest } from "./manifest.ts";

/** Lints scripts and manifests, and shows only what these rules find: a new rule never changes the tests of others. */
export function createRuleLinter(...ids: readonly RuleId[]) {
  const isOwn = ({ rule }: Finding) => ids.length === 0 || ids.includes(rule);
  const lint = async (text: string, settings: Partial<LintSettings> = {}) => {
    const source = { file: "x", text };
    const given = { contract: "serving", kind: "script", role: "readiness", ...settings } as const;
    const linted = await judgeFile(source, given);
    return { ...linted, findings: linted.findings.filter(isOwn) };
  };
  const rules = async (text: string, settings: Partial<LintSettings> = {}) =>
    (await lint(text, settings)).findings.map(({ rule }) => rule);
  const inManifest = async (
    probe: string,
    options: Partial<Parameters<typeof manifest>[0]> = {},
  ) => {
    const source = { file: "m.yaml", text: manifest({ probe: [probe], ...options }) };
    return (await judgeFile(source, { contract: "serving" })).findings.filter(isOwn);
  };
  return { lint, rules, inManifest };
}

export const curl = "curl -s -k https://localhost:8080/v1/state";
