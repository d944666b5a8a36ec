import type { Clock, Random } from "@leaderlab/clock";
import type { Guard } from "@leaderlab/rpc";
import type { Log } from "../../common/log.ts";
import { bcryptCosts, createBcryptPasswords, type Passwords } from "./bcrypt-passwords.ts";
import { Callers } from "./callers.ts";
import { createTokenProvider } from "./create-token-provider.ts";
import type { TokenProvider } from "./token-provider.ts";

export interface AuthOptions {
  /**
   * The token type, as for `--auth-token`: `simple` (the default), `jwt,sign-method=…`, or empty
   * for none.
   */
  readonly authToken?: string;
  /** How long an unused simple token stays valid. Default: 300. */
  readonly authTokenTtlSeconds?: number;
  /** The bcrypt cost, from 4 to 31. Default: 10, which also replaces an invalid value. */
  readonly bcryptCost?: number;
  /** Whether the common name of a client's certificate is a user name. */
  readonly clientCertAuth?: boolean;
}

/** The authentication components that live outside the store. */
export interface ServerAuth {
  readonly tokens: TokenProvider;
  readonly passwords: Passwords;
  readonly callers: Callers;
  readonly guards: readonly Guard[];
}

/** Creates the authentication components. Throws FlagError if `authToken` is invalid. */
export function createServerAuth(
  options: AuthOptions,
  { clock, random, log }: { readonly clock: Clock; readonly random: Random; readonly log: Log },
): ServerAuth {
  const { authToken = "simple", authTokenTtlSeconds: ttlSeconds = 0 } = options;
  const tokens = createTokenProvider({ authToken, ttlSeconds, clock, random, log });
  const callers = new Callers({ tokens, usesCertificates: options.clientCertAuth ?? false });
  return {
    tokens,
    passwords: createBcryptPasswords(
      validCostOrDefault(options.bcryptCost ?? bcryptCosts.default, log),
    ),
    callers,
    guards: tokens.verifiesSync ? [] : [(call) => callers.prepare(call)],
  };
}

function validCostOrDefault(cost: number, log: Log): number {
  if (cost >= bcryptCosts.min && cost <= bcryptCosts.max) return cost;
  log("warn", "use default bcrypt cost instead of the invalid given cost", {
    "min-cost": bcryptCosts.min,
    "max-cost": bcryptCosts.max,
    "default-cost": bcryptCosts.default,
    "given-cost": cost,
  });
  return bcryptCosts.default;
}
