package leaderlab

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"
)

// LightningLab is a funded lnd node with a channel to its peer alice, and lets the test act as the other party. It stops
// when the test ends. Except for Pay and Redeem, its methods fail the test if the lab rejects a request. If
// the lab runs on real lnd and cannot do something, they skip the test instead: see CodeUnsupported.
type LightningLab struct {
	Connection          // Your node's. In a cluster, it follows the leader.
	Env        []string // The lab's .env as NAME=VALUE, for exec.Cmd.
	Control    string   // The URL of the control API.

	t             testing.TB
	hasNamedTrace bool // Set when a sweep fails, whose report names its trace.
}

// Connection is what a client needs to connect to a node.
type Connection struct {
	GRPCHost     string // localhost:PORT
	RESTURL      string // https://127.0.0.1:PORT
	Cert         string // The TLS certificate in PEM format.
	CertPath     string // The path of tls.cert.
	Macaroon     string // The admin macaroon in hex.
	MacaroonPath string // The path of admin.macaroon.
}

// StartLightning starts a lab for this test. The flags are passed to `leaderlab up`.
func StartLightning(t testing.TB, flags ...string) *LightningLab {
	t.Helper()
	dir := t.TempDir()
	command := append(leaderlabCommand(), "up", "--dir="+dir, "--no-web", "--port=0", "--rpc-port=0", "--rest-port=0", "--bitcoind-port=0")
	server := &Copy{Name: "leaderlab up"}
	server.process = startProcess(t, exec.Command(command[0], append(command[1:], flags...)...), server.record)
	t.Cleanup(server.Terminate)
	var content []byte
	// Real nodes take over a minute on a busy machine. A start that fails ends the wait at once.
	waitUntil(5*time.Minute, func() bool {
		content, _ = os.ReadFile(filepath.Join(dir, ".env"))
		return len(content) > 0 || server.process.finished.Load()
	})
	if server.process.finished.Load() && server.process.exitCode == unsupportedExitCode {
		skipUnsupported(t, server.lastLines())
	}
	if len(content) == 0 {
		t.Fatalf("leaderlab up did not start. Is leaderlab on PATH, or installed for this directory?\n%s", server.lastLines())
	}
	lab, env := &LightningLab{t: t}, map[string]string{}
	for line := range strings.SplitSeq(string(content), "\n") {
		if name, value, found := strings.Cut(line, "="); found {
			env[name] = unquoteEnv(value)
			lab.Env = append(lab.Env, name+"="+env[name])
		}
	}
	lab.GRPCHost, lab.RESTURL, lab.Control = env["LND_GRPC_HOST"], env["LND_REST_URL"], strings.TrimRight(env["LEADERLAB_API"], "/")
	lab.CertPath, lab.MacaroonPath, lab.Macaroon = env["LND_CERT_PATH"], env["LND_MACAROON_PATH"], env["LND_MACAROON_HEX"]
	cert, _ := os.ReadFile(lab.CertPath)
	lab.Cert = string(cert)
	t.Cleanup(func() {
		t.Helper()
		lab.explainFailure()
	})
	return lab
}

// StartLightningCluster is like StartLightning, with two or more instances of your node behind a proxy. The lab's
// addresses follow the leader.
func StartLightningCluster(t testing.TB, nodes int, flags ...string) *LightningLab {
	t.Helper()
	if nodes < 2 {
		t.Fatalf("leaderlab: a cluster needs at least 2 nodes, not %d; use StartLightning for a single node", nodes)
	}
	clusterFlags := []string{"--nodes=" + strconv.Itoa(nodes), "--etcd-port=0", "--proxy-ports=0,0,0"}
	return StartLightning(t, append(clusterFlags, flags...)...)
}

// REST calls your node's REST API as the app would: GET, or POST if body is not nil. For a stream, it returns the last
// message.
func (lab *LightningLab) REST(path string, body any) map[string]any {
	lab.t.Helper()
	return lab.callREST(lab.Connection, path, body)
}

var envEscapes = strings.NewReplacer(`\\`, `\`, `\"`, `"`, `\$`, `$`, "\\`", "`")

// unquoteEnv reads a value of the lab's .env as a shell does.
func unquoteEnv(value string) string {
	if len(value) < 2 || (value[0] != '"' && value[0] != '\'') {
		return value
	}
	if value[0] == '"' {
		return envEscapes.Replace(value[1 : len(value)-1])
	}
	return value[1 : len(value)-1]
}
