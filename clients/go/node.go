package leaderlab

import (
	"net/http"
	"net/url"
)

// Node returns an instance of your node, such as "lnd-2", or a peer, such as "alice". "lnd" is the instance that leads
// at the time of this call. While none of several leads, that fails the test. "bitcoind", "postgres", "etcd" and
// "etcd-2" are the lab's servers, which have no state or credentials.
func (lab *LightningLab) Node(name string) LabNode {
	lab.t.Helper()
	return lab.requestNode(http.MethodGet, "nodes/"+url.PathEscape(name), nil)
}

// WaitForLeader waits until a leader serves and the proxy routes to it, and returns that node. After a kill or pause,
// that is the successor. A paused clock advances meanwhile. It fails the test 30 seconds after the TTL.
func (lab *LightningLab) WaitForLeader() LabNode {
	lab.t.Helper()
	return lab.requestNode(http.MethodPost, "lab/wait-for-leader", nil)
}

func (lab *LightningLab) requestNode(method, path string, body any) LabNode {
	lab.t.Helper()
	return LabNode{requestWith[struct{ Name string }](lab, method, path, body).Name, lab}
}

// LabNode is an instance of your node, a peer or a server. Values for the same node are equal.
type LabNode struct {
	Name string

	lab *LightningLab
}

// NodeInfo is the current state of a node or peer, and its own addresses, which bypass the proxy.
type NodeInfo struct {
	Connection
	Pubkey   string // In hex. It is empty until the node has served.
	State    string // The wallet state, such as "SERVER_ACTIVE", or empty while the node is down.
	IsPaused bool
}

// Info returns the node's state, addresses and credentials.
func (node LabNode) Info() NodeInfo {
	node.lab.t.Helper()
	info := request[NodeInfo](node.lab, node.path(), nil)
	if info.CertPath == "" {
		node.lab.t.Fatalf("leaderlab: %s is not an lnd node, so it has no state or credentials. Ask a node or a peer.", node.Name)
	}
	return info
}

// REST calls the node's REST API, as LightningLab.REST calls your node's.
func (node LabNode) REST(path string, body any) map[string]any {
	node.lab.t.Helper()
	return node.lab.callREST(node.Info().Connection, path, body)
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

// Override changes how a simulated node behaves, until Heal. A field that ends in Ms takes a time.Duration too.
//
//	node.Override(map[string]any{"syncedToChain": false})
func (node LabNode) Override(changes map[string]any) {
	node.lab.t.Helper()
	requestWith[struct{}](node.lab, http.MethodPatch, node.path()+"/knobs", withMilliseconds(changes))
}

// WithholdReplies makes the node carry out new calls of a method, such as "SendPaymentV2", but never reply. An empty
// method turns that off.
func (node LabNode) WithholdReplies(method string) {
	node.lab.t.Helper()
	changes := map[string]any{"withholdReplies": nil}
	if method != "" {
		changes["withholdReplies"] = method
	}
	node.Override(changes)
}

func (node LabNode) control(action string) {
	node.lab.t.Helper()
	request[struct{}](node.lab, node.path()+"/"+action, struct{}{})
}

func (node LabNode) path() string { return "nodes/" + url.PathEscape(node.Name) }
