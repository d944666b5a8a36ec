package leaderlab

import (
	"slices"
	"testing"
	"time"
)

func TestTheLeaderFailsAtAPoint(t *testing.T) {
	lab := StartLightning(t)
	for _, point := range []string{"unpaid", ""} {
		lab.FailAt(point)
		if armed := lab.Points().Armed; armed != point {
			t.Errorf("the armed point: got %q, want %q", armed, point)
		}
	}
	lab.FailAt("lost:AddInvoice", FailAtOptions{By: "stop", Outage: 200 * time.Millisecond})
	expectFatal(t, lab, "/v1/invoices", func() { newShop().checkout(lab) })
	if points := lab.Points(); points.FailedAt != "lost:AddInvoice" || !slices.Contains(points.Passed, "before:AddInvoice") {
		t.Errorf("got %+v", points)
	}
}

func TestAPartitionedLeaderIsReplaced(t *testing.T) {
	lab := StartLightningCluster(t, 2)
	first := lab.Node("lnd")
	lab.Fault("partition", map[string]any{"link": "lnd:etcd"})
	if !waitUntil(time.Minute, func() bool { return !slices.Contains([]string{first.Name, ""}, lab.Status().Leader) }) {
		t.Errorf("%s was not replaced", first.Name)
	}
	lab.Heal()
	if faults := lab.Faults(); len(faults) > 0 {
		t.Errorf("still active: %v", faults)
	}
	expectFatal(t, lab, "link is missing", func() { lab.Fault("partition", nil) })
}

func TestPostgresIsStoppedAndStarted(t *testing.T) {
	lab := StartLightning(t, "--db=postgres")
	lab.Node("postgres").Stop()
	expectFatal(t, lab, "/v1/invoices", func() { newShop().checkout(lab) })
	lab.Node("postgres").Start()
	newShop().checkout(lab)
}
