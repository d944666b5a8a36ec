export * from "./check/index.ts";
export * from "./contracts/index.ts";
export * from "./findings/rules/index.ts";
export * from "./lint.ts";
export * from "./play/over-time/index.ts";
export * from "./report/index.ts";
