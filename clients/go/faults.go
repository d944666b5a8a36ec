package leaderlab

import (
	"net/http"
	"net/url"
	"time"
)

// PointsStatus lists the moments in your app's traffic at which a fault can be injected.
type PointsStatus struct {
	Passed   []string // The first 1,000 points that your app has passed.
	Armed    string   // The point at which a fault is going to be injected, or empty.
	FailedAt string   // The point at which it has been injected, or empty.
}

// FailAtOptions are the options of FailAt.
type FailAtOptions struct {
	By     string        // "kill" (the default), "stop", "disconnect", "reboot", "stall", "abort", "lapse" or "outage".
	Outage time.Duration // The least time for which the fault lasts. The default is 100 ms.
}

// Points returns the points that your app has passed since the lab started, or since one was armed.
func (lab *LightningLab) Points() PointsStatus {
	lab.t.Helper()
	return request[PointsStatus](lab, "points", nil)
}

// FailAt injects a fault once, when your app next reaches a point such as "lost:SendCoins". An empty point
// disarms it. Either way, Points starts over.
func (lab *LightningLab) FailAt(point string, options ...FailAtOptions) {
	lab.t.Helper()
	body := struct {
		Point    string `json:"point,omitempty"`
		By       string `json:"by,omitempty"`
		OutageMs int64  `json:"outageMs,omitempty"`
	}{Point: point}
	if len(options) > 0 {
		checkDuration(lab.t, "Outage", options[0].Outage)
		body.By, body.OutageMs = options[0].By, options[0].Outage.Milliseconds()
	}
	request[struct{}](lab, "points/fail-at", body)
}

// Fault is something that was injected into a lab, as it was when the lab returned it.
type Fault struct {
	ID          string
	Spec        map[string]any
	Words       string  // A description in English.
	RemainingMs float64 // The time until it is undone, or 0 if it has no time limit.
	Hits        int     // How often it has had an effect. Only Faults sets it.

	lab *LightningLab
}

// Fault injects a fault until its Undo or Heal, or for the field "forMs". The fields are those of the HTTP API, and
// one that ends in Ms takes a time.Duration too.
//
//	lab.Fault("partition", map[string]any{"link": "lnd:etcd"})
func (lab *LightningLab) Fault(kind string, fields map[string]any) Fault {
	lab.t.Helper()
	body := withMilliseconds(fields)
	body["kind"] = kind
	fault := request[Fault](lab, "faults", body)
	fault.lab = lab
	return fault
}

// Faults returns what Fault, Override, FailAt and FailNextPayment have injected, and is still in effect.
func (lab *LightningLab) Faults() []Fault {
	lab.t.Helper()
	faults := request[[]Fault](lab, "faults", nil)
	for i := range faults {
		faults[i].lab = lab
	}
	return faults
}

// Undo undoes the fault, unless it has ended.
func (fault Fault) Undo() {
	fault.lab.t.Helper()
	content, status := fault.lab.sendToAPI(http.MethodDelete, "faults/"+url.PathEscape(fault.ID), nil)
	if status != http.StatusOK && status != http.StatusNotFound {
		fault.lab.t.Fatalf("leaderlab: undo %s: %s", fault.ID, content)
	}
}

// Heal undoes all faults, newest first.
func (lab *LightningLab) Heal() {
	lab.t.Helper()
	requestWith[[]Fault](lab, http.MethodDelete, "faults", nil)
}
