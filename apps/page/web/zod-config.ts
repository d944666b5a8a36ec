import { config } from "zod";

// zod tries `eval` when it builds its first schema. A lab's Content Security Policy forbids that,
// and Firefox reports the attempt as an error.
config({ jitless: true });
