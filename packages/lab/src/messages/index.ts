/**
 * The lab's errors, and the spellings of the options in them.
 * @module
 */
export { canDescribe, LabError, OptionError } from "./lab-error.ts";
export { spellFlag } from "./lab-message.ts";
