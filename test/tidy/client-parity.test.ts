/** Holds the Python and Go clients to the operations of `Lab`. contributing/recipes.md shows how to add one. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { listGoMembers, listInterfaceMembers, listPythonMembers } from "./client-members.ts";
import { projectFiles } from "./source-files.ts";

type Language = "python" | "go";

/** Each interface, and the types (or in Python, the methods) that have its members. */
const counterparts: Readonly<Record<string, Readonly<Record<Language, string>>>> = {
  Lab: { python: "LightningLab", go: "LightningLab" },
  Counterparty: { python: "LightningLab", go: "LightningLab" },
  LabNode: { python: "LabNode", go: "LabNode NodeInfo" },
  TimeControl: { python: "LabClock", go: "Clock" },
  ActiveFault: { python: "Fault", go: "Fault" },
  PayOptions: { python: "pay()", go: "PayOptions" },
  InvoiceOptions: { python: "create_invoice()", go: "InvoiceOptions" },
  CallFilter: { python: "calls()", go: "CallFilter" },
  NodeOptions: { python: "set_node()", go: "NodeOptions" },
  ChannelOrder: { python: "open_channel()", go: "ChannelOptions" },
  OpenChannelOptions: { python: "open_channel()", go: "ChannelOptions" },
  CloseOptions: { python: "close_channel()", go: "CloseOptions" },
  FailAtOptions: { python: "fail_at()", go: "FailAtOptions" },
  SweepOptions: { python: "sweep()", go: "SweepOptions" },
};

/** The members that a client has under another name, or on another type. */
const renamed: Readonly<Record<Language, Readonly<Record<string, string>>>> = {
  python: {
    "Lab.apiUrl": "LightningLab.control",
    "Lab.stop": "LightningLab.close",
    "ActiveFault.undo": "LightningLab.undo",
  },
  go: {
    "Lab.apiUrl": "LightningLab.Control",
    "TimeControl.advance": "LightningLab.Advance",
    // An option's zero value has to be its default.
    "PayOptions.collect": "PayOptions.NoCollect",
    "OpenChannelOptions.confirmed": "ChannelOptions.Unconfirmed",
    "CloseOptions.confirmed": "CloseOptions.Unconfirmed",
    "SweepOptions.reboot": "SweepOptions.NoReboot",
    "SweepOptions.abort": "SweepOptions.NoAbort",
    "SweepOptions.lapse": "SweepOptions.NoLapse",
  },
};

const omittedByBoth = {
  "Lab.counterparty": "its methods are on the lab",
  "LabNode.history": "it holds JavaScript objects; `calls` returns a node's calls as JSON",
};

/** The members that a client leaves out, and why. */
const omitted: Readonly<Record<Language, Readonly<Record<string, string>>>> = {
  python: omittedByBoth,
  go: {
    ...omittedByBoth,
    "Lab.stop": "the test's cleanup stops the lab",
    "SweepOptions.log": "a sweep logs to the test",
    "CallFilter.method": "it is an argument of Calls",
    "ChannelOrder.from": "it is an argument of OpenChannel",
    "ChannelOrder.to": "it is an argument of OpenChannel",
    "ChannelOrder.capacity": "it is an argument of OpenChannel",
  },
};

const normalize = (name: string) => name.replaceAll("_", "").toLowerCase();

for (const language of ["python", "go"] as const) {
  const listMembers = language === "python" ? listPythonMembers : listGoMembers;
  const has = (types: string, member: string) =>
    types.split(" ").flatMap(listMembers).map(normalize).includes(normalize(member));

  test(`the ${language} client has every operation and option of a lab, but for the listed exceptions`, () => {
    const missing = Object.entries(counterparts).flatMap(([name, types]) =>
      listInterfaceMembers(name)
        .filter((member) => !has(types[language], member))
        .map((member) => `${name}.${member}`),
    );
    const exceptions = Object.keys({ ...renamed[language], ...omitted[language] });
    assert.deepEqual(missing.sort(), exceptions.sort());
    for (const target of Object.values(renamed[language])) {
      const [type = "", member = ""] = target.split(".");
      assert.ok(has(type, member), `there is no ${target}`);
    }
  });

  test(`each example in the ${language} client's README is from a test that runs`, () => {
    const files = projectFiles().filter(({ path }) => path.startsWith(`clients/${language}/`));
    const readme = files.find(({ path }) => path.endsWith("/README.md"))?.text ?? "";
    const tests = files.filter(({ path }) => /\/example\/.*test/.test(path));
    const blocks = [...readme.matchAll(/^```(?:python|go)\n(.*?)^```$/gms)];
    assert.ok(blocks.length > 0);
    for (const [, code = ""] of blocks)
      assert.ok(
        tests.some(({ text }) => text.includes(code)),
        code,
      );
  });
}

test("inherited members are listed, and internal ones are not", () => {
  const members = listInterfaceMembers("Lab");
  for (const name of ["advance", "fault", "time", "macaroon", "invariants"])
    assert.ok(members.includes(name), name);
  assert.ok(!members.includes("runFolder"));
});
