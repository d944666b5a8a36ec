import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { initSync, optimise } from "@jsquash/oxipng/codec/pkg/squoosh_oxipng.js";

/** oxipng's effort, from 1 to 6. */
const level = 4;

// The package's own loader fetches this file, which works only in a browser.
const wasm = "@jsquash/oxipng/codec/pkg/squoosh_oxipng_bg.wasm";
initSync({ module: readFileSync(createRequire(import.meta.url).resolve(wasm)) });

/** Compresses a PNG file in place with oxipng, without changing any pixel. */
export function compressPng(path: string): void {
  const [isInterlaced, changesTransparentPixels] = [false, false];
  writeFileSync(path, optimise(readFileSync(path), level, isInterlaced, changesTransparentPixels));
}
