import * as z from "zod";

const node = z.string().min(1).describe("the node whose election key is meant");
const credentials = {
  user: z
    .string()
    .regex(/^(?!root$)[A-Za-z0-9._-]{1,64}$/, {
      error: "may only contain letters, digits, ., _ and -, and root is reserved for the lab",
    })
    .describe("an etcd user, as in --db.etcd.user"),
  password: z.string().min(1).max(72),
};

function action<const Name extends string, Fields extends z.ZodRawShape>(
  name: Name,
  description: string,
  fields: Fields,
) {
  return z.strictObject({ action: z.literal(name), ...fields }).describe(description);
}

/** The schema of a scenario's `admin` step. */
export const adminActionSchema = z.discriminatedUnion("action", [
  action("revokeLease", "revokes a node's lease, which deletes its election key", { node }),
  action("deleteKey", "deletes a node's election key, and leaves its lease alive", { node }),
  action("compact", "compacts the history up to the current revision", {}),
  action("raiseAlarm", "raises the NOSPACE alarm, as a full database does", {}),
  action("disarmAlarm", "clears the NOSPACE alarm", {}),
  action("addUser", "adds a user with the root role", credentials),
  action("changePassword", "changes a user's password, which revokes its tokens", credentials),
  action("enableAuth", "enables authentication", {}),
  action("disableAuth", "disables authentication", {}),
]);

/** Something that an operator does to etcd. */
export type AdminAction = z.infer<typeof adminActionSchema>;
