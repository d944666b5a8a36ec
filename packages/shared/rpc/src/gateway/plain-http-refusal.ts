/** The response that Go servers send to a plain HTTP request on a TLS port. */
export const plainHttpRefusal = {
  status: 400,
  body: "Client sent an HTTP request to an HTTPS server.\n",
} as const;
