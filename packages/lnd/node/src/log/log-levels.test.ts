import assert from "node:assert/strict";
import { test } from "node:test";
import { latestRelease } from "../config/lnd-release.ts";
import { parseDebugLevels } from "./debug-level.ts";
import { createTextLog } from "./log.ts";
import { LogLevels } from "./log-levels.ts";

function linesAt(specification: string) {
  const written: string[] = [];
  const levels = new LogLevels(parseDebugLevels(specification, latestRelease), latestRelease);
  const log = levels.filter((level, subsystem) => written.push(`${level} ${subsystem}`));
  const write = () => {
    written.length = 0;
    for (const subsystem of ["LTND", "SRVR"]) {
      for (const level of ["DBG", "INF", "CRT"] as const) log(level, subsystem, "text");
    }
    return written.join(", ");
  };
  return { levels, write };
}

test("lines below a subsystem's level are left out, by default debug lines", () => {
  assert.equal(linesAt("info").write(), "INF LTND, CRT LTND, INF SRVR, CRT SRVR");
  assert.equal(linesAt("off,SRVR=debug").write(), "DBG SRVR, INF SRVR, CRT SRVR");
});

test("DebugLevel changes later lines", () => {
  const { levels, write } = linesAt("critical");
  assert.match(levels.set("LTND=trace"), /LTND=TRC.*SRVR=CRT/);
  assert.equal(write(), "DBG LTND, INF LTND, CRT LTND, CRT SRVR");
  levels.set("off");
  assert.equal(write(), "");
});

test("each level writes its own lines and the more severe ones", () => {
  const severities = ["DBG", "INF", "WRN", "ERR", "CRT"] as const;
  for (const [index, name] of ["debug", "info", "warn", "error", "critical", "off"].entries()) {
    const written: string[] = [];
    const log = new LogLevels(parseDebugLevels(name, latestRelease), latestRelease).filter(
      (level) => written.push(level),
    );
    for (const level of severities) log(level, "LTND", "text");
    assert.deepEqual(written, severities.slice(index));
  }
});

test("a line begins with the local time, to the millisecond", () => {
  const lines: string[] = [];
  const unixNow = () => new Date(2026, 0, 2, 3, 4, 5, 6).getTime();
  createTextLog((line) => lines.push(line), { unixNow })("INF", "LTND", "text");
  assert.deepEqual(lines, ["2026-01-02 03:04:05.006 [INF] LTND: text\n"]);
});
