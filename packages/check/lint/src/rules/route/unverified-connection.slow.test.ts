import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("ROUTE015", [
  {
    variant: "Postgres",
    file: "lnd.conf",
    text: "bitcoin.mainnet=true\ndb.backend=postgres\ndb.postgres.dsn=postgres://lnd@db.example/lnd\n",
    follow: {
      says: ["sslmode=verify-full"],
      edit: [["example/lnd", "example/lnd?sslmode=verify-full&sslrootcert=/ca.pem"]],
    },
  },
]);
