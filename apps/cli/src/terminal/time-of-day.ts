/** The local time with milliseconds: `09:05:03.007`. */
export function timeOfDay(unixMs: number): string {
  const local = new Date(unixMs);
  const two = (value: number) => String(value).padStart(2, "0");
  const time = [local.getHours(), local.getMinutes(), local.getSeconds()].map(two).join(":");
  return `${time}.${String(local.getMilliseconds()).padStart(3, "0")}`;
}
