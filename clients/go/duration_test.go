package leaderlab

import (
	"testing"
	"time"
)

func TestADurationWithoutAUnitIsRefused(t *testing.T) {
	lab := &LightningLab{}
	sweep := func(options SweepOptions) func() {
		options.Run, options.Check = func(*LightningLab) error { return nil }, checkNothing
		return func() { lab.Sweep(options) }
	}
	for want, call := range map[string]func(){
		"Patience is 30ns": sweep(SweepOptions{Patience: 30}),
		"Outage is 200ns":  sweep(SweepOptions{Outage: 200}),
		"Stall is -1s":     sweep(SweepOptions{Stall: -time.Second}),
		"Outage is 5µs":    func() { lab.FailAt("unpaid", FailAtOptions{Outage: 5000}) },
		"Advance is 10ns":  func() { newLab(lab.t).Advance(10) },
		"TTL is 3ns":       func() { (&Lab{t: lab.t, TTL: 3}).checkNeverTwo("begins", "ends") },
		"Limit is 60ns":    func() { (&Copy{lab: &Lab{t: lab.t, Limit: 60}}).Await("ready") },
	} {
		expectFatal(t, lab, want, call)
	}
}
