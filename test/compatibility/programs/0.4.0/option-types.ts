import type { LabOptions } from "../../../../apps/public-api/src/index.ts";

export const getHost = ({ postgres }: LabOptions) => postgres && new URL(postgres).host;
