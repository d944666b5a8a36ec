package leaderlab

import (
	"encoding/json"
	"net"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"
)

// backendLink is a `leaderlab link` process between one client and the backend.
type backendLink struct {
	Listen string
	API    string
}

// StartBackend returns a Lab for a server that is already running at this host:port, such as Redis or Postgres. Each
// copy gets its own link to it, in LAB_BACKEND and in place of {backend}. Advance, Endpoint and Control are not
// available. Start(t, "--backend=HOST:PORT") does the same.
func StartBackend(t testing.TB, address string) *Lab {
	t.Helper()
	lab := newLab(t)
	if _, _, err := net.SplitHostPort(address); err != nil || strings.ContainsAny(address, "/@") {
		t.Fatalf("leaderlab: the backend must be HOST:PORT, such as 127.0.0.1:6379")
	}
	connection, err := net.DialTimeout("tcp", address, 10*time.Second)
	if err != nil {
		t.Fatalf("leaderlab: cannot connect to the backend. Start the server first, or correct the address: %v", err)
	}
	connection.Close()
	lab.backend, lab.links = address, map[string]backendLink{}
	return lab
}

// findBackendFlag returns the value of --backend, which must be the only flag.
func findBackendFlag(t testing.TB, flags []string) (address string, found bool) {
	t.Helper()
	for i, flag := range flags {
		name, value, hasValue := strings.Cut(flag, "=")
		if name != "--backend" {
			continue
		}
		if hasValue && len(flags) == 1 {
			return value, true
		}
		if hasValue || i != 0 || len(flags) != 2 {
			t.Fatalf("leaderlab: --backend takes HOST:PORT, and cannot be combined with flags of the built-in server")
		}
		return flags[1], true
	}
	return "", false
}

// openBackendLink starts the named link, and returns the address that its client connects to.
func (lab *Lab) openBackendLink(name string) string {
	lab.t.Helper()
	if _, exists := lab.links[name]; exists {
		lab.t.Fatalf("leaderlab: there is a link %s already", name)
	}
	command := append(leaderlabCommand(), "link", "--listen=127.0.0.1:0", "--control=0", "--raw", "--json",
		"--to="+lab.backend, "--name="+name+":backend")
	output := &Copy{Name: name}
	output.process = startProcess(lab.t, exec.Command(command[0], command[1:]...), output.record)
	lab.t.Cleanup(func() {
		defer output.process.stop(syscall.SIGKILL)
		lab.runPostponed()
	})
	var link backendLink
	waitUntil(time.Minute, func() bool {
		finished := output.process.finished.Load()
		for line := range strings.SplitSeq(output.lastLines(), "\n") {
			_ = json.Unmarshal([]byte(line), &link)
		}
		return link.API != "" || finished
	})
	if link.API == "" {
		lab.t.Fatalf("leaderlab link did not start. Is leaderlab on PATH, or installed for this directory?\n%s", output.lastLines())
	}
	lab.links[name] = link
	return link.Listen
}

// controlOf returns the URL of the API that controls the named link.
func (lab *Lab) controlOf(name string) string {
	lab.t.Helper()
	if lab.backend == "" {
		return lab.Control
	}
	link, exists := lab.links[name]
	if !exists {
		lab.t.Fatalf("leaderlab: there is no link %s. Open it with Address or Run first.", name)
	}
	return link.API
}

// serverName is the second half of a link's name, and the name of the server's placeholder.
func (lab *Lab) serverName() string {
	if lab.backend == "" {
		return "etcd"
	}
	return "backend"
}
