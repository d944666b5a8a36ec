/** Converts alarms between the wire and the core. */
import type { Alarm, AlarmRequest, AlarmType } from "@leaderlab/etcd-core";
import type * as etcd from "@leaderlab/proto/etcd";
import { RpcError } from "@leaderlab/rpc";

const types: Readonly<Record<string, AlarmType | undefined>> = {
  NONE: undefined,
  NOSPACE: "noSpace",
  CORRUPT: "corrupt",
};
/** The enum values that etcd stores in its database. */
const numbers = { noSpace: 1, corrupt: 2 } as const;
const names = { noSpace: "NOSPACE", corrupt: "CORRUPT" } as const;
const actions = { GET: "get", ACTIVATE: "activate", DEACTIVATE: "deactivate" } as const;

/** Converts an alarm request. An unknown action, which makes etcd panic, is rejected. */
export function alarmRequest(request: etcd.AlarmRequest): AlarmRequest {
  const action = actions[request.action];
  if (action === undefined) {
    throw new RpcError("INVALID_ARGUMENT", `alarm action ${request.action} would end a real etcd`);
  }
  const type = request.alarm in types ? types[request.alarm] : Number(request.alarm);
  return { action, memberId: BigInt(request.memberID), type };
}

/** Returns the alarm type's enum name, or its number if it is unknown. */
export function alarmName({ type }: Alarm): string {
  return typeof type === "number" ? String(type) : names[type];
}

/** Converts an alarm for the wire. */
export function wireAlarm({ memberId, type }: Alarm): etcd.AlarmMemberInput {
  return {
    memberID: memberId.toString(),
    alarm: (typeof type === "number" ? type : names[type]) as etcd.AlarmMemberInput["alarm"],
  };
}

/** Formats an alarm for a status response, in protobuf text format with a trailing space. */
export function alarmText(alarm: Alarm): string {
  const member = alarm.memberId === 0n ? "" : `memberID:${alarm.memberId} `;
  return `${member}alarm:${alarmName(alarm)} `;
}

/** Returns the enum value of an alarm type. */
export function alarmNumber(type: AlarmType): number {
  return typeof type === "number" ? type : numbers[type];
}

/** Returns the alarm type for an enum value. */
export function toAlarmType(number: number): AlarmType {
  if (number === numbers.noSpace) return "noSpace";
  return number === numbers.corrupt ? "corrupt" : number;
}
