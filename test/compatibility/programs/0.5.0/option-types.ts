import { type LabOptions, startLab } from "../../../../apps/public-api/src/index.ts";

export const startWithLogins = (options: LabOptions, dsns: readonly string[]) => [
  startLab(options),
  startLab({ ...options, nodes: dsns.length, postgres: dsns }),
];

export const withLogins = (dsns: readonly string[]): LabOptions => ({ postgres: dsns });
