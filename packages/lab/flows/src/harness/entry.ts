import { operations } from "../model/operations.ts";
import type { Context } from "./context.ts";
import type { StandardFlow } from "./steps.ts";

/** Returns the request through which a flow's money enters the app. A flow that needs none takes what the app has. */
export function getEntry(
  { needs = ["deposit"] }: StandardFlow,
  { seen, settings }: Pick<Context, "seen" | "settings">,
) {
  const usable = [
    "deposit",
    ...(settings.confirmations ? ["depositAddress" as const] : []),
  ] as const;
  return (
    needs.find((name) => operations[name].isEntry) ?? usable.find((name) => seen.offers?.has(name))
  );
}
