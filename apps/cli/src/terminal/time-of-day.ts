/** Formats the local time with milliseconds, such as `09:05:03.007`. */
export function timeOfDay(unixMs: number): string {
  const local = new Date(unixMs);
  const pad = (value: number) => String(value).padStart(2, "0");
  const time = [local.getHours(), local.getMinutes(), local.getSeconds()].map(pad).join(":");
  return `${time}.${String(local.getMilliseconds()).padStart(3, "0")}`;
}
