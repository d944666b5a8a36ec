import { ProgramFlags } from "./parse-flags.ts";
import { notModelled, type ProgramCall, programResult, type ShellProgram } from "./program.ts";

/** Prints a file or standard input. `format` receives each byte as two hex digits. */
async function dump(
  call: ProgramCall,
  path: string | undefined,
  format: (pairs: string[]) => string,
) {
  const bytes = path === undefined || path === "-" ? call.stdin : await call.readFile(path);
  if (bytes === undefined) {
    const message = `${call.name}: ${path}: No such file or directory\n`;
    return programResult(call.name === "xxd" ? 2 : 1, "", message);
  }
  const pairs = [...bytes].map((char) => char.charCodeAt(0).toString(16).padStart(2, "0"));
  return programResult(0, format(pairs));
}

function toLines(pairs: readonly string[], width: number): string[] {
  const step = width || pairs.length;
  const lines = [];
  for (let at = 0; at < pairs.length; at += step)
    lines.push(`${pairs.slice(at, at + step).join("")}\n`);
  return lines;
}

/** Simulates xxd's plain format, with which scripts hex-encode macaroons. */
export const xxd: ShellProgram = (call) => {
  const args = call.args.map((arg) =>
    arg.replace(/^-(?:ps|plain|postscript)$/, "-p").replace(/^-cols$/, "-c"),
  );
  const flags = new ProgramFlags(args, "c", "p u");
  const width = Number(flags.value("c") ?? 30);
  if (flags.unknown !== undefined || !flags.has("p") || flags.rest.length > 1 || !(width >= 0))
    return notModelled(call, flags.unknown ?? "");
  return dump(call, flags.rest[0], (pairs) => {
    const text = toLines(pairs, width).join("");
    return flags.has("u") ? text.toUpperCase() : text;
  });
};

/** Simulates `od -An -tx1`. Without -v, it prints `*` for lines that repeat the previous one. */
export const od: ShellProgram = (call) => {
  const flags = new ProgramFlags(call.args, "A t w width", "v");
  const width = Number(flags.value("w", "width") ?? 16);
  const isHex = flags.value("A") === "n" && /^x[1C]$/.test(flags.value("t") ?? "");
  if (flags.unknown !== undefined || !isHex || flags.rest.length > 1 || !(width > 0))
    return notModelled(call, flags.unknown ?? "");
  const collapseRepeat = (line: string, index: number, lines: readonly string[]) => {
    if (flags.has("v") || line !== lines[index - 1]) return line;
    return line === lines[index - 2] ? "" : "*\n";
  };
  return dump(call, flags.rest[0], (pairs) => {
    const spacedPairs = pairs.map((pair) => ` ${pair}`);
    return toLines(spacedPairs, width).map(collapseRepeat).join("");
  });
};

/** Simulates `hexdump -v -e '/1 "%02x"'`. */
export const hexdump: ShellProgram = (call) => {
  const flags = new ProgramFlags(call.args, "e", "v");
  const [, letter] = /^1?\/1 +"%(?:02|\.2)([xX])"$/.exec(flags.value("e") ?? "") ?? [];
  const isHex = letter !== undefined && flags.has("v");
  if (flags.unknown !== undefined || !isHex || flags.rest.length > 1)
    return notModelled(call, flags.unknown ?? "");
  return dump(call, flags.rest[0], (pairs) =>
    letter === "X" ? pairs.join("").toUpperCase() : pairs.join(""),
  );
};
