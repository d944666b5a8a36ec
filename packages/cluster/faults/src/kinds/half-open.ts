import { defineLinkFault } from "../common/link-fault.ts";

/**
 * Closes only the server's side of the open connections, as a proxy or an idle timeout does when
 * its FIN is lost. The server releases whatever belongs to the session, such as a Postgres advisory
 * lock, while the client gets no error and no responses. New connections work. Undoing the fault
 * resets the clients' sides.
 */
export const halfOpen = defineLinkFault({
  kind: "halfOpen",
  fields: {},
  summary: "existing connections are closed on the server's side only; new ones work",
  runtimes: ["sockets"],
  describeEffect: () => "has half-open connections",
  toxic: () => ({ closesServerSide: true }),
});
