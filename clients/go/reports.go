package leaderlab

import (
	"cmp"
	"net/url"
	"strconv"
)

// Status is the state of a lab.
type Status struct {
	Program          string // What your node runs, such as "simulated lnd 0.22.0".
	Height           int
	Leader           string // Empty if no node leads.
	Postgres         string // "running", "paused", "stopped", "external", or empty if the node has none.
	Nodes            []NodeDetails
	Channels         []Channel
	PendingCloses    []Channel // The channels whose close is unconfirmed, or whose coins have not all been swept.
	ReleasedInvoices []Invoice
	GainedMsat       int64
	MissedEvents     []MissedEvent
	Hints            []string // What is wrong with the lab, and which settings would fix your app's failed calls.
}

// NodeDetails describes a node or a peer in a Status. Role is "node" or "peer".
type NodeDetails struct {
	Name, Role, State, Pubkey, Alias, Version, LogPath string
	IsPaused                                           bool
	Flags                                              []string
}

// Status returns the nodes, the leader, the channels, the block height, and what your node has gained.
func (lab *LightningLab) Status() Status {
	lab.t.Helper()
	return request[Status](lab, "lab", nil)
}

// GainedMsat returns what your node has gained in its channels and on chain since the lab started, after fees.
func (lab *LightningLab) GainedMsat() int64 {
	lab.t.Helper()
	return lab.Status().GainedMsat
}

// Timeline returns the latest 10,000 events, oldest first. Each has a "seq", an "atMs" and a "kind".
func (lab *LightningLab) Timeline() []map[string]any {
	lab.t.Helper()
	return request[[]map[string]any](lab, "timeline", nil)
}

// InvariantReport is the verdict on a cluster's invariants: "pass", "fail" or "inconclusive".
type InvariantReport struct {
	Verdict    string
	Missing    []string // If it is inconclusive, what is missing and how to supply it.
	Invariants []struct {
		Name, Says string
		Holds      *bool // Nil until the invariant has been exercised.
		Violations []struct{ Message string }
	}
	Windows []struct {
		Window             string // Such as "overlap", a split brain, or "noLeader".
		Count              int
		TotalMs, LongestMs float64
	}
}

// Invariants returns the verdict on a cluster's invariants, and its periods of split brain or downtime.
func (lab *LightningLab) Invariants() InvariantReport {
	lab.t.Helper()
	return request[InvariantReport](lab, "invariants", nil)
}

// Call is an RPC call that your app made. Status is "OK", a gRPC error code, or "OPEN".
type Call struct {
	ID, Responses                          int
	UnixMs, DurationMs                     int64
	Node, Method, Transport, Status, Error string
	Request, Response                      map[string]any
	IsTruncated                            bool
	Failure                                string                       // Why the call or its payment failed, or empty.
	Notice                                 *struct{ Kind, Text string } // Set for a deprecated or removed method.
	Messages                               []StreamMessage              // The messages of a stream, oldest first.
	DroppedMessages                        int                          // How many older ones the node has forgotten.
}

// StreamMessage is one message of a stream. Direction is "request" or "response".
type StreamMessage struct {
	Direction string
	UnixMs    int64
	Message   map[string]any
}

// CallFilter narrows the result of Calls.
type CallFilter struct {
	Node   string // Only calls to this node.
	Failed bool   // Only calls that failed, or whose payment did.
	Limit  int    // The default is 1,000, which is also the maximum.
}

// maxCalls is the most calls that the lab returns.
const maxCalls = 1000

// Calls returns your app's latest calls to a method such as "AddInvoice", oldest first. An empty method selects all.
func (lab *LightningLab) Calls(method string, filter ...CallFilter) []Call {
	lab.t.Helper()
	only := firstOrZero(filter)
	query := url.Values{"limit": {strconv.Itoa(cmp.Or(only.Limit, maxCalls))}, "failed": {strconv.FormatBool(only.Failed)}}
	for name, value := range map[string]string{"method": method, "node": only.Node} {
		if value != "" {
			query.Set(name, value)
		}
	}
	return request[[]Call](lab, "calls?"+query.Encode(), nil)
}

// MissedEvent is a change that your app must act on, and that no stream, lookup or list has sent to it.
type MissedEvent struct {
	Kind           string // "invoice", "payment" or "deposit".
	State          string // "held", "settled", "canceled", "failed" or "confirmed".
	PaymentHash    string // For a deposit, its transaction ID.
	UnixMs         int64
	Message, Cause string
}

// MissedEvents returns the changes that were never sent to your app, once it has had time to catch up.
func (lab *LightningLab) MissedEvents() []MissedEvent {
	lab.t.Helper()
	return request[[]MissedEvent](lab, "missed-events", nil)
}

// AssertNoMissedEvents waits for your app to catch up, like `status --strict`, and logs what was judged. It fails the
// test if your app missed a change, or if there was none to judge.
func (lab *LightningLab) AssertNoMissedEvents() {
	lab.t.Helper()
	verdict := request[struct{ Status, Message string }](lab, "missed-events/verdict", nil)
	if verdict.Status != "pass" {
		lab.t.Fatalf("leaderlab: %s", verdict.Message)
	}
	lab.t.Logf("leaderlab: %s", verdict.Message)
}
