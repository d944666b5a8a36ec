package leaderlab

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

const lostSettlement = "kill lost:LookupInvoice:SETTLED"

// shop is a small app, whose books are right only after reconcile.
type shop struct {
	mu          sync.Mutex
	unpaid      map[string]bool // By payment hash.
	revenueMsat int64
}

func newShop() *shop { return &shop{unpaid: map[string]bool{}} }

func (s *shop) checkout(lab *LightningLab) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	invoice := lab.REST("/v1/invoices", map[string]any{"value": 21})["payment_request"].(string)
	s.unpaid[lab.LookupInvoice(invoice).PaymentHash] = true
	return invoice
}

func (s *shop) reconcile(lab *LightningLab) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for hash := range s.unpaid {
		invoice := lab.REST("/v1/invoice/"+hash, nil)
		if invoice["state"] != "SETTLED" && invoice["state"] != "CANCELED" {
			continue
		}
		for _, item := range invoice["htlcs"].([]any) {
			if htlc := item.(map[string]any); htlc["state"] == "SETTLED" {
				paidMsat, err := strconv.ParseInt(htlc["amt_msat"].(string), 10, 64)
				if err != nil {
					return err
				}
				s.revenueMsat += paidMsat
			}
		}
		delete(s.unpaid, hash)
	}
	return nil
}

func (s *shop) sellWithoutRetry(lab *LightningLab) error {
	if _, err := lab.Pay(s.checkout(lab)); err != nil {
		return err
	}
	return s.reconcile(lab)
}

func (s *shop) checkBooks(_ *LightningLab, gain SweepGain) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.revenueMsat != gain.GainedMsat {
		return fmt.Errorf("%d msat are missing", gain.GainedMsat-s.revenueMsat)
	}
	return nil
}

func runNothing(*LightningLab) error              { return nil }
func checkNothing(*LightningLab, SweepGain) error { return nil }

func TestACorrectAppPassesASweep(t *testing.T) {
	lab, app := StartLightning(t), newShop()
	var last SweepGain
	report := lab.Sweep(SweepOptions{
		Run: app.sellWithoutRetry,
		Check: func(lab *LightningLab, gain SweepGain) error {
			last = gain
			return errors.Join(app.reconcile(lab), app.checkBooks(lab, gain))
		},
		Only: "kill", Patience: time.Minute, Outage: 200 * time.Millisecond,
	})
	if !slices.Contains(report.Played, lostSettlement) || len(report.Late) > 0 || !strings.Contains(report.Message, "than 0.2 s") {
		t.Errorf("got %+v", report)
	}
	if last.GainedInRunMsat != 21_000 || last.GainedMsat <= 21_000 {
		t.Errorf("got %+v", last)
	}
}

func TestAFaultyAppFailsASweepUnlessARestartRepairsIt(t *testing.T) {
	lab, app := StartLightning(t), newShop()
	options := SweepOptions{Run: app.sellWithoutRetry, Check: app.checkBooks, Only: lostSettlement, Patience: 2 * time.Second}
	expectFatal(t, lab, `did not survive the restart "`+lostSettlement, func() { lab.Sweep(options) })

	app = newShop()
	options.Run, options.Check, options.Restart = app.sellWithoutRetry, app.checkBooks, app.reconcile
	if report := lab.Sweep(options); !slices.Equal(report.Late, []string{lostSettlement}) {
		t.Errorf("got %+v", report)
	}
}

func TestASweepPlaysTheOptionalFaults(t *testing.T) {
	lab, app := StartLightning(t), newShop()
	var setups, crashes atomic.Int32
	report := lab.Sweep(SweepOptions{
		Run: app.sellWithoutRetry,
		Check: func(lab *LightningLab, gain SweepGain) error {
			return errors.Join(app.reconcile(lab), app.checkBooks(lab, gain))
		},
		Setup:   func(*LightningLab) error { setups.Add(1); return nil },
		Crash:   func(*LightningLab) error { crashes.Add(1); return nil },
		Restart: runNothing,
		Only:    "unpaid", Stall: 200 * time.Millisecond, KeepGoing: true, Patience: time.Minute,
	})
	want := []string{"kill unpaid", "stop unpaid", "reboot unpaid", "stall unpaid", "outage unpaid", "crash unpaid"}
	if os.Getenv("LEADERLAB_REAL") != "" { // A real lnd sends a restart's errors itself, so reboot is left out.
		want = slices.DeleteFunc(want, func(fault string) bool { return fault == "reboot unpaid" })
	}
	if !slices.Equal(report.Played, want) || crashes.Load() != 1 || setups.Load() == 0 {
		t.Errorf("got %+v, after %d setups and %d crashes", report, setups.Load(), crashes.Load())
	}
	if got := lab.GainedMsat(); got != app.revenueMsat {
		t.Errorf("gained %d msat, but booked %d", got, app.revenueMsat)
	}
}

func TestASweepCanLeaveOutAFault(t *testing.T) {
	lab, app := StartLightning(t), newShop()
	report := lab.Sweep(SweepOptions{
		Run: app.sellWithoutRetry, Check: app.checkBooks, Restart: app.reconcile,
		Only: "unpaid", Stall: 200 * time.Millisecond, Outage: 100 * time.Millisecond, NoReboot: true,
	})
	if !slices.Contains(report.Played, "kill unpaid") || slices.Contains(report.Played, "reboot unpaid") {
		t.Errorf("got %+v", report)
	}
}

func TestAnAbandonedRunMayOutliveItsTest(t *testing.T) {
	released, ended := make(chan struct{}), make(chan struct{})
	passed := t.Run("sweep", func(t *testing.T) {
		run := func(lab *LightningLab) error {
			defer func() {
				if len(lab.Calls("AddInvoice")) == 3 { // The first two runs have no failover.
					defer close(ended)
					<-released
					lab.Mine(1)
				}
			}()
			newShop().checkout(lab)
			return nil
		}
		options := SweepOptions{Run: run, Check: checkNothing, Only: "kill lost:AddInvoice", Patience: 2 * time.Second}
		if report := StartLightning(t).Sweep(options); !strings.Contains(report.Message, "run was still waiting") {
			t.Errorf("got %+v", report)
		}
	})
	close(released)
	if passed {
		<-ended
	}
}

func TestASweepThatProvesNothingIsExplained(t *testing.T) {
	lab := StartLightning(t)
	for want, run := range map[string]func(*LightningLab) error{
		"needs both Run and Check":                nil,
		"inconclusive: your app passed no point":  runNothing,
		"run failed: panic: sold out":             func(*LightningLab) error { panic("sold out") },
		"run failed: it called runtime.Goexit":    func(*LightningLab) error { runtime.Goexit(); return nil },
		"run failed: leaderlab: there is no node": func(lab *LightningLab) error { lab.Node("bob"); return nil },
		"run failed: <€<€":                        func(*LightningLab) error { return errors.New(strings.Repeat("<€", 20_000)) },
		// The refusal can only be reported if the first sweep is still running.
		"a sweep is running": func(lab *LightningLab) error {
			lab.Sweep(SweepOptions{Run: runNothing, Check: checkNothing})
			return nil
		},
	} {
		expectFatal(t, lab, want, func() { lab.Sweep(SweepOptions{Run: run, Check: checkNothing}) })
	}
}

// fatalLogger interrupts a sweep at its first line of progress.
type fatalLogger struct{ testing.TB }

func (l fatalLogger) Logf(format string, args ...any) { l.Fatalf(format, args...) }

func TestAnInterruptedSweepIsCanceled(t *testing.T) {
	lab := StartLightning(t)
	expectFatal(t, lab, "sweep 1/", func() {
		lab.t = fatalLogger{lab.t}
		lab.Sweep(SweepOptions{Run: newShop().sellWithoutRetry, Check: checkNothing})
	})
	lab.FailAt("") // The lab refuses this during a sweep.
}
