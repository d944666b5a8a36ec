import assert from "node:assert/strict";
import { test } from "node:test";
import { formatMessage, spellFlag, spellOption } from "../messages/lab-message.ts";
import { labDefaults } from "../options/lab-defaults.ts";
import { resolveSettings } from "../options/lab-settings.ts";
import { explainListenError } from "./listen-error.ts";

test("a port that cannot be opened is named with its own option or flag", () => {
  const proxyPorts = { grpcPort: 1, restPort: 2, adminPort: 3 };
  const settings = resolveSettings({ proxyPorts }, labDefaults.temporary);
  const message = explainListenError({ code: "EACCES", port: 2 }, settings) ?? assert.fail();
  const problem = "cannot listen on port 2 (EACCES); choose another one with";
  assert.equal(formatMessage(message, spellFlag), `${problem} --proxy-ports`);
  assert.equal(formatMessage(message, spellOption), `${problem} \`proxyPorts\``);
  assert.equal(explainListenError({ code: "ENOSPC" }, settings), undefined);
});
