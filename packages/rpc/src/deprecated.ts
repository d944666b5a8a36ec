/** Aliases for names used in earlier releases. */
export type {
  /** @deprecated Use `CreateInterceptor`. */
  CreateInterceptor as OpenTap,
  /** @deprecated Use `Interceptor`. */
  Interceptor as Tap,
  /** @deprecated Use `MessageOutcome`. */
  MessageOutcome as Passage,
} from "./routing/interceptor.ts";
export type {
  /** @deprecated Use `Guard`. */
  Guard as Gate,
} from "./routing/router.ts";
