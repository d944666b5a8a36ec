import { type CheckReport, isSkipped } from "@leaderlab/check-model";

/** The notice on an input that `role` does not apply to, such as a manifest or a proxy. */
export const roleNotice = {
  message: "--role, which only applies to a command, a script or a URL with a path",
} as const;

/** Returns whether the `role` setting applied to none of the checked inputs. */
export function isRoleUnused(reports: readonly CheckReport[]): boolean {
  return reports.every(
    (report) =>
      isSkipped(report) || report.notices.some(({ message }) => message === roleNotice.message),
  );
}
