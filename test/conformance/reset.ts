import { answerOf, type Caller, revisionOf } from "./caller.ts";
import { stepsOf } from "./case-run.ts";
import { type Case, call, del, everything, leases, put } from "./cases/case.ts";
import type { Step } from "./cases/step.ts";
import type { Plain } from "./plain-message.ts";

/** The root password in every case that enables auth. */
const rootPassword = "root";

/**
 * Removes everything that a case left behind, except the history. If this rejects, the server must
 * not be reused.
 */
export async function cleanUp(one: Case, caller: Caller): Promise<void> {
  const touched = stepsOf(one).map(wordOf).join("\n");
  if (/^(Auth|User|Role)|\/v3\/auth/m.test(touched)) await withoutAuth(caller);
  if (/^Alarm|maintenance\/alarm/m.test(touched)) await withoutAlarms(caller);
  if (/^Member(Add|Remove)|member\/(add|remove)/m.test(touched)) await withoutMembers(caller);
}

/**
 * Empties the store, keeping its history, and returns the revision offset from a fresh store. A
 * fresh store gets one write, because WatchTape needs a revision that has an event.
 */
export async function emptied(caller: Caller): Promise<number> {
  for (const { ID } of list(await answerOf(caller, leases), "leases")) {
    await answerOf(caller, call("LeaseRevoke", { ID: ID ?? 0 }));
  }
  const revision = revisionOf(await answerOf(caller, del(everything)));
  if (revision > 1) return revision - 1;
  await answerOf(caller, put("k", ""));
  return emptied(caller);
}

async function withoutAuth(caller: Caller): Promise<void> {
  const login = await caller(call("Authenticate", { name: "root", password: rootPassword }));
  if ("answer" in login) {
    await answerOf(caller, call("AuthDisable"), String(login.answer["token"]));
  }
  const users = (await answerOf(caller, call("UserList")))["users"] ?? [];
  for (const name of users as string[]) await answerOf(caller, call("UserDelete", { name }));
  const roles = (await answerOf(caller, call("RoleList")))["roles"] ?? [];
  for (const role of roles as string[]) await answerOf(caller, call("RoleDelete", { role }));
}

async function withoutAlarms(caller: Caller): Promise<void> {
  const raised = await answerOf(caller, call("Alarm", { action: "GET" }));
  for (const alarm of list(raised, "alarms")) {
    await answerOf(caller, call("Alarm", { ...alarm, action: "DEACTIVATE" }));
  }
}

/** Removes all members except the one that serves the request. */
async function withoutMembers(caller: Caller): Promise<void> {
  const listed = await answerOf(caller, call("MemberList"));
  const own = (listed["header"] as Plain)["member_id"];
  for (const { ID } of list(listed, "members")) {
    if (ID !== own) await answerOf(caller, call("MemberRemove", { ID: ID ?? 0 }));
  }
}

const list = (answer: Plain, field: string) => (answer[field] ?? []) as readonly Plain[];

function wordOf(step: Step): string {
  if ("rpc" in step) return step.rpc;
  if ("ask" in step) return step.ask.rpc;
  return "http" in step ? step.http.path : "";
}
