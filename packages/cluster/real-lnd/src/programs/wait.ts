/** How long a program may take to start. It is generous, because the machine may be busy. */
export const startTimeoutMs = 60_000;
/** The pause between two attempts to reach a program. */
export const retryDelayMs = 20;
