/** Converts alarms between the wire and the core. */
import type { Alarm, AlarmRequest, AlarmType } from "@leaderlab/etcd-core";
import type * as etcd from "@leaderlab/proto/etcd";
import { RpcError } from "@leaderlab/rpc";

const types: Readonly<Record<string, AlarmType | undefined>> = {
  NONE: undefined,
  NOSPACE: "noSpace",
  CORRUPT: "corrupt",
};
/** Numbers of the enum, as stored in etcd's file. */
const numbers = { noSpace: 1, corrupt: 2 } as const;
const names = { noSpace: "NOSPACE", corrupt: "CORRUPT" } as const;
const actions = { GET: "get", ACTIVATE: "activate", DEACTIVATE: "deactivate" } as const;

/** Converts the request. An unknown action makes etcd panic; here it is refused. */
export function alarmRequest(request: etcd.AlarmRequest): AlarmRequest {
  const action = actions[request.action];
  if (action === undefined) {
    throw new RpcError("INVALID_ARGUMENT", `alarm action ${request.action} would end a real etcd`);
  }
  const type = request.alarm in types ? types[request.alarm] : Number(request.alarm);
  return { action, memberId: BigInt(request.memberID), type };
}

/** The wire name of an alarm type; a number if it has none. */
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

/** The alarm in a status response: protobuf text format, with a space after each field. */
export function alarmText(alarm: Alarm): string {
  const member = alarm.memberId === 0n ? "" : `memberID:${alarm.memberId} `;
  return `${member}alarm:${alarmName(alarm)} `;
}

/** The number of an alarm type. */
export function alarmNumber(type: AlarmType): number {
  return typeof type === "number" ? type : numbers[type];
}

/** The alarm type with this number. */
export function alarmTypeOf(number: number): AlarmType {
  if (number === numbers.noSpace) return "noSpace";
  return number === numbers.corrupt ? "corrupt" : number;
}
