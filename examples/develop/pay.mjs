// Pays the invoice in its first argument through lnd's gRPC API.
import { authenticatedLndGrpc, pay } from "lightning";

const { lnd } = authenticatedLndGrpc({
  socket: process.env.LND_GRPC_HOST,
  cert: process.env.LND_CERT_BASE64,
  macaroon: process.env.LND_MACAROON_BASE64,
});

try {
  const { tokens, fee } = await pay({ lnd, request: process.argv[2] });
  console.log(`Paid ${tokens} sat, with a fee of ${fee} sat`);
} catch ([, message]) {
  // This client rejects with an array: a code, a message and details.
  console.log(`Failed: ${message}`);
}
