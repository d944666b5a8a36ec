import {
  type CheckReport,
  formatPosition,
  isSameFinding,
  type SilencedFinding,
} from "@leaderlab/check-model";

/** Returns the silenced findings of several reports, without duplicates. */
export function listSilenced(reports: readonly CheckReport[]): readonly SilencedFinding[] {
  const all = reports.flatMap(({ silenced = [] }) => silenced);
  return all.filter(
    (item, index) => all.findIndex((other) => isSameFinding(other, item)) === index,
  );
}

/** Says what a silenced finding is, and why it was silenced. */
export function describeSilenced({ rule, message, reason }: SilencedFinding): string {
  return `silenced ${rule}: ${message} (${reason === undefined ? `--ignore ${rule}` : `reason: ${reason}`})`;
}

/** Returns a line for each silenced finding, and for each comment that silences nothing. */
export function describeSilencing(reports: readonly CheckReport[]): readonly string[] {
  return [
    ...listSilenced(reports).map((finding) => {
      const { position, subject } = finding;
      return `${position === undefined ? subject : formatPosition(position)}: ${describeSilenced(finding)}`;
    }),
    ...reports
      .flatMap(({ unusedIgnores = [] }) => unusedIgnores)
      .map(({ position, message }) => `${formatPosition(position)}: ${message}`),
  ];
}

/** Appends a mark to the name of a state or scenario whose failure was silenced. */
export function markSilenced(name: string, { isSilenced }: { readonly isSilenced?: boolean }) {
  return isSilenced === true ? `${name} (silenced)` : name;
}
