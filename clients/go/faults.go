package leaderlab

import (
	"maps"
	"net/http"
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

// Fault injects a fault until Heal. The fields are those of the HTTP API:
//
//	lab.Fault("partition", map[string]any{"link": "lnd:etcd"})
func (lab *LightningLab) Fault(kind string, fields map[string]any) {
	lab.t.Helper()
	body := map[string]any{"kind": kind}
	maps.Copy(body, fields)
	request[struct{}](lab, "faults", body)
}

// Heal undoes all faults, newest first.
func (lab *LightningLab) Heal() {
	lab.t.Helper()
	if content, ok := lab.send(httpClient, http.MethodDelete, lab.Control+"/api/faults", nil); !ok {
		lab.t.Fatalf("leaderlab: faults: %s", content)
	}
}
