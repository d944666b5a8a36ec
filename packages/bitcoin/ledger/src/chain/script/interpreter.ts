import { OP } from "@scure/btc-signer";
import { finalSequence, lockTimeThreshold, sequenceBits } from "../time-locks.ts";
import { isMinimalPush, nameOpcode, parseScript } from "./parse-script.ts";
import { ensure, ScriptError, type ScriptFailure } from "./script-error.ts";
import { checkEcdsa, checkSchnorr, type InputContext } from "./signatures.ts";
import { isTrue, readNumber, Stack } from "./stack.ts";
import { stackOperations } from "./stack-operations.ts";

/** A script to run, and the rules that apply to it. */
export interface ScriptRun {
  readonly script: Uint8Array;
  readonly rules: "legacy" | "witness" | "tapscript";
  /** The signatures that a tapscript may check, which depends on the size of its witness. */
  readonly maxSignatures?: number;
}

const limits = { scriptSize: 10_000, itemSize: 520, stackSize: 1000, operations: 201, keys: 20 };
/** Keeps the verification of one input below a second. */
const maxSimulatedSignatures = 250;

/** The opcodes that are another opcode followed by OP_VERIFY. */
const verifyFailures: Readonly<Record<string, ScriptFailure>> = {
  OP_EQUALVERIFY: "equalVerify",
  OP_NUMEQUALVERIFY: "numEqualVerify",
  OP_CHECKSIGVERIFY: "checkSigVerify",
  OP_CHECKMULTISIGVERIFY: "checkMultisigVerify",
};

/**
 * Runs a script under the standardness rules of a mempool, and returns the final stack. Throws a
 * ScriptError. Mirrors: Bitcoin Core EvalScript. Deviates: OP_CODESEPARATOR and the reserved and
 * disabled opcodes are unsupported, even in a branch that is not taken.
 */
export function runScript(
  run: ScriptRun,
  items: readonly Uint8Array[],
  input: InputContext,
): readonly Uint8Array[] {
  return new Interpreter(run, items, input).run();
}

class Interpreter {
  readonly #run: ScriptRun;
  readonly #input: InputContext;
  readonly #isTapscript: boolean;
  readonly #stack: Stack;
  readonly #altStack: Uint8Array[] = [];
  /** For each open OP_IF, whether its current branch is taken. */
  readonly #branches: boolean[] = [];
  #skippedBranches = 0;
  #operations = 0;
  #signatures = 0;

  readonly #opcodes: Readonly<Record<string, () => unknown>> = {
    OP_VERIFY: () => ensure(isTrue(this.#stack.pop()), "verify"),
    OP_RETURN: () => ensure(false, "opReturn"),
    OP_TOALTSTACK: () => this.#altStack.push(this.#stack.pop()),
    OP_FROMALTSTACK: () => {
      const item = this.#altStack.pop();
      ensure(item, "altStack");
      this.#stack.push(item);
    },
    OP_CHECKLOCKTIMEVERIFY: () => this.#checkLockTime(),
    OP_CHECKSEQUENCEVERIFY: () => this.#checkSequence(),
    OP_CHECKSIG: () => this.#stack.push(this.#checkSignature(this.#stack.pop(), this.#stack.pop())),
    OP_CHECKSIGADD: () => {
      ensure(this.#isTapscript, "badOpcode");
      const [key, count] = [this.#stack.pop(), this.#stack.popNumber()];
      this.#stack.push(count + Number(this.#checkSignature(key, this.#stack.pop())));
    },
    OP_CHECKMULTISIG: () => this.#stack.push(this.#checkMultisig()),
  };

  constructor(run: ScriptRun, items: readonly Uint8Array[], input: InputContext) {
    this.#run = run;
    this.#input = input;
    this.#isTapscript = run.rules === "tapscript";
    this.#stack = new Stack(items);
  }

  run(): readonly Uint8Array[] {
    const { script } = this.#run;
    const { items } = this.#stack;
    ensure(this.#isTapscript || script.length <= limits.scriptSize, "scriptSize");
    ensure(items.length <= limits.stackSize, "stackSize");
    for (const item of items) ensure(item.length <= limits.itemSize, "pushSize");
    for (const { opcode, data } of parseScript(script)) {
      ensure((data?.length ?? 0) <= limits.itemSize, "pushSize");
      if (data === undefined) this.#execute(opcode);
      else if (this.#skippedBranches === 0) {
        ensure(isMinimalPush(opcode, data), "minimalData");
        this.#stack.push(data);
      }
      ensure(items.length + this.#altStack.length <= limits.stackSize, "stackSize");
    }
    ensure(this.#branches.length === 0, "conditional");
    return items;
  }

  #execute(opcode: number): void {
    this.#countOperations(1);
    if (opcode === OP.IF || opcode === OP.NOTIF) {
      this.#enterBranch(this.#skippedBranches === 0 && this.#popCondition() === (opcode === OP.IF));
    } else if (opcode === OP.ELSE) this.#enterBranch(!this.#leaveBranch());
    else if (opcode === OP.ENDIF) this.#leaveBranch();
    else {
      const name = nameOpcode(opcode);
      const failure = verifyFailures[name];
      const base = failure ? name.replace(/VERIFY$/, "") : name;
      const operation = stackOperations[base] ?? this.#opcodes[base];
      if (operation === undefined) throw new ScriptError({ unsupported: `scripts with ${name}` });
      if (this.#skippedBranches > 0) return;
      operation(this.#stack);
      if (failure) ensure(isTrue(this.#stack.pop()), failure);
    }
  }

  #countOperations(count: number): void {
    this.#operations += count;
    ensure(this.#isTapscript || this.#operations <= limits.operations, "opCount");
  }

  #popCondition(): boolean {
    ensure(this.#stack.items.length > 0, "conditional");
    const item = this.#stack.pop();
    const isMinimal = item.length === 0 || (item.length === 1 && item[0] === 1);
    if (this.#run.rules !== "legacy")
      ensure(isMinimal, this.#isTapscript ? "tapscriptMinimalIf" : "minimalIf");
    return isTrue(item);
  }

  #enterBranch(isTaken: boolean): void {
    this.#branches.push(isTaken);
    if (!isTaken) this.#skippedBranches++;
  }

  #leaveBranch(): boolean {
    const wasTaken = this.#branches.pop();
    ensure(wasTaken !== undefined, "conditional");
    if (!wasTaken) this.#skippedBranches--;
    return wasTaken;
  }

  #peekTimeLock(): number {
    const required = readNumber(this.#stack.peek(), 5);
    ensure(required >= 0, "negativeLockTime");
    return required;
  }

  #checkLockTime(): void {
    const [required, { lockTime, sequence }] = [this.#peekTimeLock(), this.#input];
    const hasSameUnit = required < lockTimeThreshold === lockTime < lockTimeThreshold;
    ensure(hasSameUnit && required <= lockTime && sequence !== finalSequence, "lockTime");
  }

  #checkSequence(): void {
    const [required, { version, sequence }] = [this.#peekTimeLock(), this.#input];
    const { disabled, isTime, value } = sequenceBits;
    if (required & disabled) return;
    const isComparable =
      version >= 2 && !(sequence & disabled) && !((required ^ sequence) & isTime);
    ensure(isComparable && (required & value) <= (sequence & value), "lockTime");
  }

  #checkSignature(key: Uint8Array, signature: Uint8Array): boolean {
    if (!this.#isTapscript) {
      const isValid = this.#checkEcdsa(signature, key);
      ensure(isValid || signature.length === 0, "nullFail");
      return isValid;
    }
    ensure(key.length > 0, "pubkeyType");
    ensure(key.length === 32, "upgradablePubkey");
    if (signature.length === 0) return false;
    ensure(++this.#signatures <= (this.#run.maxSignatures ?? 0), "validationWeight");
    if (this.#signatures > maxSimulatedSignatures) {
      const unsupported = `scripts with more than ${maxSimulatedSignatures} signatures`;
      throw new ScriptError({ unsupported });
    }
    checkSchnorr(this.#input, signature, key, this.#run.script);
    return true;
  }

  #checkEcdsa(signature: Uint8Array, key: Uint8Array): boolean {
    const { script, rules } = this.#run;
    return checkEcdsa(this.#input, { script, isWitness: rules === "witness" }, signature, key);
  }

  #checkMultisig(): boolean {
    ensure(!this.#isTapscript, "tapscriptMultisig");
    const keyCount = this.#stack.popNumber();
    ensure(keyCount >= 0 && keyCount <= limits.keys, "pubkeyCount");
    this.#countOperations(keyCount);
    const keys = this.#stack.take(keyCount);
    const signatureCount = this.#stack.popNumber();
    ensure(signatureCount >= 0 && signatureCount <= keyCount, "sigCount");
    const signatures = this.#stack.take(signatureCount);
    const dummy = this.#stack.pop();
    const unmatched = [...signatures];
    while (unmatched.length > 0 && unmatched.length <= keys.length) {
      if (this.#checkEcdsa(unmatched.at(-1) as Uint8Array, keys.pop() as Uint8Array))
        unmatched.pop();
    }
    const isValid = unmatched.length === 0;
    ensure(isValid || signatures.every(({ length }) => length === 0), "nullFail");
    ensure(dummy.length === 0, "nullDummy");
    return isValid;
  }
}
