export { canDescribe, isUnsupported, OptionError } from "./lab-error.ts";
export { spellFlag } from "./lab-message.ts";
export { refuseIfReal } from "./refuse-if-real.ts";
