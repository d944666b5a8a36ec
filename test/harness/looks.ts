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

/** A laptop in light mode. */
export const laptop = lookOf(false, "light");

/** A phone in dark mode. */
export const phone = lookOf(true, "dark");

/** A small laptop, whose browser leaves little height. */
export const shortLaptop: Look = {
  ...laptop,
  name: "1366-light",
  viewport: { width: 1366, height: 650 },
};

/** The sizes at which no text may cover another: a common laptop and a phone. */
export const commonViewports = [{ width: 1280, height: 800 }, phone.viewport];

/** Every combination of size and scheme. The first two cover both sizes and both schemes. */
export const looks = [laptop, phone, lookOf(false, "dark"), lookOf(true, "light")];

/**
 * Runs a suite on a laptop in light mode and on a phone in dark mode. That is enough, because the
 * schemes differ only in colors, which `inEveryLook` checks. To select other combinations, set
 * LEADERLAB_LOOKS="1440-dark 390-light".
 */
export function describeInLooks(title: string, addTests: (look: Look) => void): void {
  const names = process.env["LEADERLAB_LOOKS"]?.split(" ");
  const chosen = looks.filter(({ name }, index) => names?.includes(name) ?? index < 2);
  const options = { ...needs(parts.chromium), timeout: 1_200_000 };
  for (const look of chosen) describe(`${title} (${look.name})`, options, () => addTests(look));
}
