package leaderlab

import (
	"encoding/json"
	"testing"
)

// CodeUnsupported is the code with which a lab on real lnd refuses what only simulated nodes can do. The client then
// skips the test, and the reason starts with this code.
const CodeUnsupported = "LAB_UNSUPPORTED"

// unsupportedExitCode is the exit code of a command that was refused with CodeUnsupported.
const unsupportedExitCode = 77

// skipUnsupported skips the test with the lab's reason.
func skipUnsupported(t testing.TB, reason string) {
	t.Helper()
	t.Skipf("%s: %s", CodeUnsupported, reason)
}

// skipIfRefused skips the test if an error of the HTTP API or of a command has CodeUnsupported.
func skipIfRefused(t testing.TB, content []byte) {
	t.Helper()
	var reply struct{ Error, Code string }
	if json.Unmarshal(content, &reply) == nil && reply.Code == CodeUnsupported {
		skipUnsupported(t, reply.Error)
	}
}
