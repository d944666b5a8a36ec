// Package leaderlab tests Lightning apps against simulated lnd nodes: see [StartLightning]. It also checks that two
// copies of a program that elects a leader never work at once: see [Start].
package leaderlab

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

const (
	// A copy's oldest output is dropped once it exceeds either limit.
	maxEvents      = 200_000
	maxOutputBytes = 64 << 20

	maxResponseBytes = 16 << 20
)

// The lab ends its own waits sooner, and says why.
var httpClient = &http.Client{Timeout: 9 * time.Minute}

// Lab is an in-memory etcd whose clock and links the test controls. It stops when the test ends, as do all copies.
type Lab struct {
	Endpoint string        // etcd's direct URL, http://127.0.0.1:PORT, which faults do not affect.
	Control  string        // The URL of the control API, for `leaderlab fault --api` and similar commands.
	Limit    time.Duration // The timeout of Await. The default is 30 seconds.

	// TTL is how long a copy may take to notice that it has lost its lock, after HalfOpen on a backend or after an
	// allowed freeze. The default is 3 seconds.
	TTL time.Duration
	// AllowFreezeOverlap accepts a copy that works on for up to TTL after Wake, as client-go's leader does.
	AllowFreezeOverlap bool

	backend string                 // The address of the user's server, or "" for the in-memory etcd.
	links   map[string]backendLink // The links to the backend, by name.

	t          testing.TB
	copies     []*Copy
	activeCuts map[string]string // Fault IDs by link name.
	cutLinks   []string          // The name of the link for every partition so far.
	postponed  func()            // A NeverTwo call that has to be repeated when the test ends.
}

// Copy is one copy of a program, with its own link to etcd.
type Copy struct {
	Name string // "copy-1", "copy-2" and so on.

	lab     *Lab
	process *processGroup

	mu          sync.Mutex
	events      []event
	outputBytes int
	dropped     int // The number of events dropped from the start of events.
	awaited     int // The number of events that Await has consumed, including dropped ones.
}

// Start starts an etcd for this test. The flags are passed to `leaderlab etcd`, for example --members=3. It runs the
// leaderlab on PATH, or else the version that npm has installed for the current directory.
func Start(t testing.TB, flags ...string) *Lab {
	t.Helper()
	if address, found := findBackendFlag(t, flags); found {
		return StartBackend(t, address)
	}
	readyFile := filepath.Join(t.TempDir(), "ready.json")
	command := append(leaderlabCommand(), "etcd", "--control=0", "--ready-file="+readyFile, "--log-level=warn",
		"--listen-client-urls=http://127.0.0.1:0", "--advertise-client-urls=http://127.0.0.1:0")
	server := &Copy{Name: "etcd"}
	server.process = startProcess(t, exec.Command(command[0], append(command[1:], flags...)...), server.record)
	t.Cleanup(server.Terminate)
	lab := newLab(t)
	waitUntil(time.Minute, func() bool {
		content, _ := os.ReadFile(readyFile)
		return json.Unmarshal(content, lab) == nil || server.process.finished.Load()
	})
	if lab.Control == "" {
		server.Kill()
		t.Fatalf("leaderlab etcd did not start. Is leaderlab on PATH, or installed for this directory?\n%s", server.lastLines())
	}
	return lab
}

func newLab(t testing.TB) *Lab {
	return &Lab{Limit: 30 * time.Second, TTL: 3 * time.Second, t: t, activeCuts: map[string]string{}}
}

// leaderlabCommand returns the leaderlab on PATH, or else the version that npm has installed for the current directory.
// npx is the last resort: it exits at once on SIGTERM, so the lab would be killed before it has removed its files.
func leaderlabCommand() []string {
	if _, err := exec.LookPath("leaderlab"); err == nil {
		return []string{"leaderlab"}
	}
	dir, _ := os.Getwd()
	for previous := ""; dir != previous; previous, dir = dir, filepath.Dir(dir) {
		if path, err := exec.LookPath(filepath.Join(dir, "node_modules", ".bin", "leaderlab")); err == nil {
			return []string{path}
		}
	}
	return []string{"npx", "--no", "leaderlab"}
}

// Address opens a named link to the server and returns its host:port. With several members it returns one address for each,
// separated by commas.
func (lab *Lab) Address(name string) string {
	if lab.backend != "" {
		return lab.openBackendLink(name)
	}
	var program struct{ Endpoints []string }
	lab.request("POST", "programs", map[string]any{"name": name}, &program)
	return strings.Join(program.Endpoints, ",")
}

// Cut partitions the named link. Its connections stay open, but nothing gets through.
func (lab *Lab) Cut(name string) { lab.inject(name, "partition") }

// HalfOpen closes only the server's side of the named link's open connections, which releases a session lock without
// notice. It replaces a Cut.
func (lab *Lab) HalfOpen(name string) { lab.inject(name, "halfOpen") }

func (lab *Lab) inject(name, kind string) {
	var fault struct{ ID string }
	lab.Heal(name)
	lab.requestAt(lab.controlOf(name), "POST", "faults", map[string]any{"kind": kind, "link": name + ":" + lab.serverName()}, &fault)
	lab.activeCuts[name] = fault.ID
	lab.cutLinks = append(lab.cutLinks, name)
}

// Heal undoes Cut or HalfOpen.
func (lab *Lab) Heal(name string) {
	if id, isCut := lab.activeCuts[name]; isCut {
		lab.requestAt(lab.controlOf(name), "DELETE", "faults/"+id, nil, nil)
		delete(lab.activeCuts, name)
	}
}

// Advance moves etcd's clock forward, so that leases expire. The copies' clocks are not affected.
func (lab *Lab) Advance(duration time.Duration) {
	lab.t.Helper()
	checkDuration(lab.t, "the argument of Advance", duration)
	lab.request("POST", "time", map[string]any{"action": "pause"}, nil)
	lab.request("POST", "time", map[string]any{"action": "advance", "ms": duration.Milliseconds()}, nil)
	lab.request("POST", "time", map[string]any{"action": "resume"}, nil)
}

// Run starts a copy of a program. The copy gets etcd's address in ETCD_ENDPOINTS and in place of {etcd} in its
// arguments, and its name in LAB_NAME and in place of {name}. Run waits up to 10 seconds for a key with a lease to
// appear, so that the first copy becomes the leader.
//
// With a backend, the address is in LAB_BACKEND, {backend}, {backend-host} and {backend-port}, and Run waits up to 10
// seconds for the copy to connect. Call Await to be sure that it leads.
func (lab *Lab) Run(program string, args ...string) *Copy {
	lab.t.Helper()
	c := &Copy{Name: fmt.Sprintf("copy-%d", len(lab.copies)+1), lab: lab}
	address, server, variable := lab.Address(c.Name), lab.serverName(), "ETCD_ENDPOINTS"
	isReady := lab.hasLeasedKey
	if lab.backend != "" {
		variable, isReady = "LAB_BACKEND", func() bool { return lab.wasLinkUsed(c.Name) }
	}
	host, port, _ := strings.Cut(strings.Split(address, ",")[0], ":")
	placeholders := strings.NewReplacer("{"+server+"}", address, "{"+server+"-host}", host, "{"+server+"-port}", port, "{name}", c.Name)
	cmd := exec.Command(program)
	for _, arg := range args {
		cmd.Args = append(cmd.Args, placeholders.Replace(arg))
	}
	cmd.Env = append(os.Environ(), variable+"="+address, "LAB_NAME="+c.Name, "PYTHONUNBUFFERED=1")
	c.process = startProcess(lab.t, cmd, c.record)
	lab.t.Cleanup(func() {
		defer c.Kill()
		lab.runPostponed()
	})
	lab.copies = append(lab.copies, c)
	waitUntil(10*time.Second, func() bool { return isReady() || c.process.finished.Load() })
	return c
}

// NeverTwo fails the test if two copies have ever worked at once. A copy works from a line that contains begins until a
// line that contains ends, or until it exits. A frozen copy does not work, and has 0.3 s to stop after it wakes up.
//
// It also fails the test, as inconclusive, if the test could not have shown an overlap: no line matched, fewer than two
// copies took part, a partitioned link was never used, or output was dropped. Otherwise it logs what was exercised.
//
// A call before the second copy has been started and before any partition is postponed until the test ends, unless a
// later call replaces it.
func (lab *Lab) NeverTwo(begins, ends string) {
	lab.t.Helper()
	lab.postponed = nil
	if len(lab.copies) != 1 || len(lab.cutLinks) > 0 || !lab.copies[0].hasPrinted(begins) {
		lab.checkNeverTwo(begins, ends)
		return
	}
	lab.postponed = func() { lab.checkNeverTwo(begins, ends) }
}

// runPostponed runs the postponed NeverTwo call, if there is one.
func (lab *Lab) runPostponed() {
	if check := lab.postponed; check != nil && !lab.t.Failed() {
		lab.postponed = nil
		check()
	}
}

func (lab *Lab) checkNeverTwo(begins, ends string) {
	lab.t.Helper()
	checkDuration(lab.t, "TTL", lab.TTL)
	time.Sleep(2 * minOverlap) // An overlap may have only just begun.
	run := history{now: time.Now(), cutLinks: lab.cutLinks, usedLinks: map[string]bool{}}
	rules := judgeRules{hasBackend: lab.backend != "", ttl: lab.TTL, allowFreezeOverlap: lab.AllowFreezeOverlap}
	names := append([]string{}, lab.cutLinks...)
	for _, c := range lab.copies {
		c.mu.Lock()
		run.copies = append(run.copies, copyHistory{c.Name, append([]event{}, c.events...), c.dropped})
		c.mu.Unlock()
		names = append(names, c.Name)
	}
	for _, name := range names {
		run.usedLinks[name] = lab.wasLinkUsed(name)
	}
	summary, problems := rules.judge(run, begins, ends)
	for _, problem := range problems {
		lab.t.Errorf("%s", problem)
	}
	if len(problems) == 0 {
		lab.t.Logf("two copies never worked at once (%s)", summary)
	}
}

// Await waits for a line that contains this text, starting after the line that the previous call found. It fails the
// test on timeout, or if the process exits without printing it.
func (c *Copy) Await(text string) {
	c.lab.t.Helper()
	checkDuration(c.lab.t, "Limit", c.lab.Limit)
	found, finished := false, false
	waitUntil(c.lab.Limit, func() bool {
		finished = c.process.finished.Load() // Read first, so that the search includes the last line.
		found = c.consumeUntil(text)
		return found || finished
	})
	if !found && finished {
		c.lab.t.Fatalf("%s exited without printing %q. Its last lines:\n%s", c.Name, text, c.lastLines())
	} else if !found {
		c.lab.t.Fatalf("%s printed no %q in %v. Its last lines:\n%s", c.Name, text, c.lab.Limit, c.lastLines())
	}
}

// Cut partitions the copy from the server. Its connections stay open, but nothing gets through.
func (c *Copy) Cut() { c.lab.Cut(c.Name) }

// HalfOpen closes only the server's side of the copy's open connections, which releases a session lock without notice.
// With a backend, NeverTwo then gives the copy lab.TTL to stop.
func (c *Copy) HalfOpen() {
	c.record(event{kind: halfOpened, at: time.Now()})
	c.lab.HalfOpen(c.Name)
}

// Heal undoes Cut or HalfOpen after one more second, because the copy must stop working before it can reach the server again.
func (c *Copy) Heal() {
	time.Sleep(time.Second)
	c.lab.Heal(c.Name)
}

// Freeze pauses the process with SIGSTOP.
func (c *Copy) Freeze() {
	c.process.signal(syscall.SIGSTOP)
	c.record(event{kind: frozen, at: time.Now()})
}

// Wake resumes the process with SIGCONT.
func (c *Copy) Wake() {
	c.process.signal(syscall.SIGCONT)
	c.record(event{kind: woken, at: time.Now()})
}

// Kill sends SIGKILL and waits for the exit.
func (c *Copy) Kill() { c.process.stop(syscall.SIGKILL) }

// Terminate sends SIGTERM and waits for the exit. After 5 seconds it sends SIGKILL.
func (c *Copy) Terminate() { c.process.stop(syscall.SIGTERM) }

func (c *Copy) record(e event) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.events = append(c.events, e)
	c.outputBytes += len(e.line)
	for len(c.events) > maxEvents || c.outputBytes > maxOutputBytes {
		c.outputBytes -= len(c.events[0].line)
		c.events[0] = event{}
		c.events = c.events[1:]
		c.dropped++
	}
}

// consumeUntil advances Await's position past the next line that contains text, and reports whether there is one.
func (c *Copy) consumeUntil(text string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for c.awaited = max(c.awaited, c.dropped); c.awaited < c.dropped+len(c.events); {
		e := c.events[c.awaited-c.dropped]
		c.awaited++
		if e.kind == printed && strings.Contains(e.line, text) {
			return true
		}
	}
	return false
}

func (c *Copy) hasPrinted(text string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(c.events, func(e event) bool { return strings.Contains(e.line, text) })
}

func (c *Copy) lastLines() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	var lines []string
	for _, e := range c.events[max(0, len(c.events)-10):] {
		if e.kind == printed {
			lines = append(lines, fmt.Sprintf("%.500s", e.line))
		}
	}
	return strings.Join(lines, "\n")
}

func (lab *Lab) hasLeasedKey() bool {
	var leases []struct{ Keys []string }
	lab.request("GET", "etcd/leases", nil, &leases)
	for _, lease := range leases {
		if len(lease.Keys) > 0 {
			return true
		}
	}
	return false
}

func (lab *Lab) wasLinkUsed(name string) bool {
	if name == "*" { // A partition of every link.
		return true
	}
	var traffic struct{ AcceptedConnections int }
	path := "programs/" + name
	if lab.backend != "" {
		path = "traffic"
	}
	lab.requestAt(lab.controlOf(name), "GET", path, nil, &traffic)
	return traffic.AcceptedConnections > 0
}

// request calls the control API, and fails the test if that does not succeed.
func (lab *Lab) request(method, path string, body, reply any) {
	lab.t.Helper()
	if lab.backend != "" {
		lab.t.Fatalf("leaderlab: this needs control of the server, which a lab with a backend does not have")
	}
	lab.requestAt(lab.Control, method, path, body, reply)
}

func (lab *Lab) requestAt(control, method, path string, body, reply any) {
	lab.t.Helper()
	check := func(err error) {
		lab.t.Helper()
		if err != nil {
			lab.t.Fatalf("leaderlab: %s %s: %v", method, path, err)
		}
	}
	encoded, err := json.Marshal(body)
	check(err)
	request, err := http.NewRequest(method, control+"/api/"+path, bytes.NewReader(encoded))
	check(err)
	request.Header.Set("Content-Type", "application/json")
	response, err := httpClient.Do(request)
	check(err)
	defer response.Body.Close()
	content, err := io.ReadAll(io.LimitReader(response.Body, maxResponseBytes))
	check(err)
	if response.StatusCode >= 300 {
		check(fmt.Errorf("%s", content))
	}
	if reply != nil {
		check(json.Unmarshal(content, reply))
	}
}

// waitUntil polls until done returns true, and reports whether it did before the timeout.
func waitUntil(timeout time.Duration, done func() bool) bool {
	for deadline := time.Now().Add(timeout); !done(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			return false
		}
	}
	return true
}
