import { describe } from "node:test";
import { needs, parts } from "./required-part.ts";

/** A screen's size and colour scheme. */
export interface Look {
  /** Such as `390-dark`. */
  readonly name: string;
  readonly isPhone: boolean;
  readonly viewport: { readonly width: number; readonly height: number };
  readonly colorScheme: "light" | "dark";
}

function lookOf(isPhone: boolean, colorScheme: Look["colorScheme"]): Look {
  const viewport = isPhone ? { width: 390, height: 844 } : { width: 1440, height: 900 };
  return { name: `${viewport.width}-${colorScheme}`, isPhone, viewport, colorScheme };
}

/** A laptop with light colours. */
export const laptop = lookOf(false, "light");

/** Both sizes in both schemes. The first two have each size and each scheme once. */
export const looks = [laptop, lookOf(true, "dark"), lookOf(false, "dark"), lookOf(true, "light")];

/**
 * A suite that runs on a light laptop and on a dark phone: the schemes differ only in colours, which `inEveryLook` checks.
 * LEADERLAB_LOOKS="1440-dark 390-light" selects others.
 */
export function describeInLooks(title: string, addTests: (look: Look) => void): void {
  const names = process.env["LEADERLAB_LOOKS"]?.split(" ");
  const chosen = looks.filter(({ name }, index) => names?.includes(name) ?? index < 2);
  const options = { ...needs(parts.chromium), timeout: 1_200_000 };
  for (const look of chosen) describe(`${title} (${look.name})`, options, () => addTests(look));
}
