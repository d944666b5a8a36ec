package leaderlab

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
)

func TestTheSuccessorIsPaidAndTheOldLeaderComesBack(t *testing.T) {
	for name, steps := range map[string]struct{ action, recovery func(LabNode) }{
		"kill":  {LabNode.Kill, LabNode.Start},
		"stop":  {LabNode.Stop, LabNode.Start},
		"pause": {LabNode.Pause, func(node LabNode) { node.Resume(); node.Restart() }},
	} {
		t.Run(name, func(t *testing.T) {
			lab := StartLightningCluster(t, 2)
			invoice := lab.REST("/v1/invoices", map[string]any{"value": 2100})["payment_request"].(string)
			first := lab.Node("lnd")
			steps.action(first)
			second := lab.WaitForLeader()
			if lnd := lab.Node("lnd"); second == first || lnd != second {
				t.Fatalf("%s was succeeded by %s, and lnd is %s", first.Name, second.Name, lnd.Name)
			}
			payment, err := lab.Pay(invoice)
			if err != nil {
				t.Fatal(err)
			}

			steps.recovery(first)
			second.Stop()
			if leader := lab.WaitForLeader(); leader != first {
				t.Errorf("the leader: got %s, want %s", leader.Name, first.Name)
			}
			if state := lab.REST("/v1/invoice/"+payment.PaymentHash, nil)["state"]; state != "SETTLED" {
				t.Errorf("the invoice: got %v, want SETTLED", state)
			}
		})
	}
}

func TestASingleNodeIsLndWhileItIsDown(t *testing.T) {
	lab := StartLightning(t)
	lab.Node("lnd").Kill()
	lab.Node("lnd").Start()
	if leader := lab.WaitForLeader(); leader.Name != "lnd-1" {
		t.Errorf("the leader: got %s, want lnd-1", leader.Name)
	}
}

// fatalRecorder ends the goroutine on Fatalf, but does not fail the test.
type fatalRecorder struct {
	testing.TB
	message string
}

func (r *fatalRecorder) Fatalf(format string, args ...any) {
	r.message = fmt.Sprintf(format, args...)
	runtime.Goexit()
}

func TestAMissingNodeOrLeaderIsExplained(t *testing.T) {
	lab := StartLightningCluster(t, 2)
	lab.Node("lnd-2").Pause()
	lab.Node("lnd-1").Kill()
	for want, call := range map[string]func(){
		"a cluster needs at least 2 nodes":      func() { StartLightningCluster(lab.t, 1) },
		"no node bob, only lnd-1, lnd-2, alice": func() { lab.Node("bob") },
		"no node leads now":                     func() { lab.Node("lnd") },
	} {
		expectFatal(t, lab, want, call)
	}
}

// expectFatal checks that a call would fail the lab's test with a message that contains want.
func expectFatal(t *testing.T, lab *LightningLab, want string, call func()) {
	t.Helper()
	recorder, done := &fatalRecorder{TB: t}, make(chan struct{})
	lab.t = recorder
	go func() {
		defer close(done)
		call()
	}()
	<-done
	lab.t = t
	if !strings.Contains(recorder.message, want) {
		t.Errorf("got %q, want %q", recorder.message, want)
	}
}
