/** All the satoshis that will ever exist. */
const maxSatoshis = 21e14;

/**
 * Parses an amount such as `5,000`. Returns undefined for empty text, and throws a RangeError that
 * says what to enter for anything else. `what` names the field.
 */
export function parseSatoshis(text: string, what = "the amount"): number | undefined {
  const digits = text.trim().replaceAll(/[,_ ](?=\d{3}(\D|$))/g, "");
  if (digits === "") return undefined;
  if (!/^\d+$/.test(digits)) {
    throw new RangeError(`Enter ${what} in whole satoshis, such as 250,000.`);
  }
  if (Number(digits) > maxSatoshis) {
    throw new RangeError("That is more than all the bitcoin there is. Enter a smaller amount.");
  }
  return Number(digits);
}
