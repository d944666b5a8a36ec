package leaderlab

import (
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// startTimeout is how long a node may take to serve once the last leader's lease has expired. Tests shorten it.
var startTimeout = 30 * time.Second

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

// Node returns an instance of your node, such as "lnd-2", or a peer, such as "alice". "lnd" is the instance that leads
// at the time of this call. While none of several leads, that fails the test. "postgres" is the database of a lab with
// the flag --db=postgres.
func (lab *LightningLab) Node(name string) LabNode {
	lab.t.Helper()
	snapshot := lab.snapshot()
	if name == "lnd" {
		switch {
		case len(snapshot.Nodes) == 1:
			name = snapshot.Nodes[0].Name
		case snapshot.Leader != "":
			name = snapshot.Leader
		default:
			lab.t.Fatalf("leaderlab: no node leads now; call WaitForLeader first")
		}
	}
	var names []string
	for _, node := range append(snapshot.Nodes, snapshot.Peers...) {
		names = append(names, node.Name)
	}
	if snapshot.Postgres != "" {
		names = append(names, "postgres")
	}
	if !slices.Contains(names, name) {
		lab.t.Fatalf("leaderlab: there is no node %s, only %s", name, strings.Join(names, ", "))
	}
	return LabNode{name, lab}
}

// WaitForLeader waits until a leader serves and the proxy routes to it, and returns that node. After a kill or pause,
// that is the successor. It fails the test 30 seconds after the TTL.
func (lab *LightningLab) WaitForLeader() LabNode {
	lab.t.Helper()
	snapshot := lab.snapshot()
	timeout := time.Duration(snapshot.SessionTTLSeconds)*time.Second + startTimeout
	found := waitUntil(timeout, func() bool {
		snapshot = lab.snapshot()
		return snapshot.isLeaderReachable()
	})
	if !found {
		var states []string
		for _, node := range snapshot.Nodes {
			states = append(states, node.Name+" is "+node.describeState())
		}
		lab.t.Fatalf("leaderlab: gave up waiting for a leader after %v: %s. "+
			"Check that a node, etcd and the clock are running, and that no fault is in the way.", timeout, strings.Join(states, ", "))
	}
	return LabNode{snapshot.Leader, lab}
}

// LabNode is an instance of your node, a peer or Postgres. Values for the same node are equal.
type LabNode struct {
	Name string

	lab *LightningLab
}

// Kill kills the node, like `kill -9`. A leader cannot resign, so its lease has to expire.
func (node LabNode) Kill() {
	node.lab.t.Helper()
	node.control("kill")
}

// Stop stops the node gracefully, like SIGTERM, and waits for its exit. A leader resigns.
func (node LabNode) Stop() {
	node.lab.t.Helper()
	node.control("stop")
}

// Start starts the node on the same ports. If it is going to lead, WaitForLeader waits until it serves.
func (node LabNode) Start() {
	node.lab.t.Helper()
	node.control("start")
}

// Restart stops the node if it is running, then starts it.
func (node LabNode) Restart() {
	node.lab.t.Helper()
	node.control("restart")
}

// Pause freezes the node, like SIGSTOP. Calls to it hang, and the rest of the lab keeps running.
func (node LabNode) Pause() {
	node.lab.t.Helper()
	node.control("pause")
}

// Resume lets the node continue, like SIGCONT. A leader that was replaced meanwhile does not know that yet.
func (node LabNode) Resume() {
	node.lab.t.Helper()
	node.control("resume")
}

// WithholdReplies makes the node carry out new calls of a method, such as "SendPaymentV2", but never reply. An empty
// method turns that off.
func (node LabNode) WithholdReplies(method string) {
	node.lab.t.Helper()
	body := map[string]any{"withholdReplies": nil}
	if method != "" {
		body["withholdReplies"] = method
	}
	address := node.lab.Control + "/api/nodes/" + url.PathEscape(node.Name) + "/knobs"
	if content, ok := node.lab.send(httpClient, http.MethodPatch, address, body); !ok {
		node.lab.t.Fatalf("leaderlab: %s", content)
	}
}

func (node LabNode) control(action string) {
	node.lab.t.Helper()
	request[struct{}](node.lab, "nodes/"+url.PathEscape(node.Name)+"/"+action, struct{}{})
}

// labSnapshot is the part of GET /api/snapshot that the client reads.
type labSnapshot struct {
	Leader, Postgres  string
	SessionTTLSeconds int
	Proxy             *struct{ Leader string }
	Nodes, Peers      []nodeSnapshot
}

func (lab *LightningLab) snapshot() labSnapshot {
	lab.t.Helper()
	return request[labSnapshot](lab, "snapshot", nil)
}

func (s labSnapshot) isLeaderReachable() bool {
	isServing := slices.ContainsFunc(s.Nodes, func(node nodeSnapshot) bool {
		return node.Name == s.Leader && node.describeState() == "SERVER_ACTIVE"
	})
	return isServing && (s.Proxy == nil || s.Proxy.Leader == s.Leader)
}

type nodeSnapshot struct {
	Name, State, Status string
	IsPaused            bool
}

func (node nodeSnapshot) describeState() string {
	switch {
	case node.IsPaused:
		return "paused"
	case node.State != "":
		return node.State
	default:
		return node.Status
	}
}
