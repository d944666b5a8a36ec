package leaderlab

import "time"

// maxAdvance is the most by which the API advances the clock in one request.
const maxAdvance = 24 * time.Hour

// Clock controls the time of a lab's nodes. Your app's timers are not affected.
type Clock struct{ lab *LightningLab }

// Time returns the lab's clock.
func (lab *LightningLab) Time() Clock { return Clock{lab} }

// Advance advances the lab's clock, which Time().Pause() has paused, and fires every timer that comes due.
func (lab *LightningLab) Advance(duration time.Duration) {
	lab.t.Helper()
	checkDuration(lab.t, "the argument of Advance", duration)
	for ; duration > 0; duration -= maxAdvance {
		request[struct{}](lab, "time", map[string]any{"action": "advance", "ms": min(duration, maxAdvance).Milliseconds()})
	}
}

// Pause stops the clock. The nodes still answer calls.
func (clock Clock) Pause() {
	clock.lab.t.Helper()
	request[struct{}](clock.lab, "time", map[string]any{"action": "pause"})
}

// Resume lets the clock run again.
func (clock Clock) Resume() {
	clock.lab.t.Helper()
	request[struct{}](clock.lab, "time", map[string]any{"action": "resume"})
}

// Step advances a paused clock to the next event of the timeline, by at most two minutes.
func (clock Clock) Step() {
	clock.lab.t.Helper()
	request[struct{}](clock.lab, "time", map[string]any{"action": "step"})
}

// SetSpeed sets the speed, from 0 to 1000.
func (clock Clock) SetSpeed(speed float64) {
	clock.lab.t.Helper()
	request[struct{}](clock.lab, "time", map[string]any{"action": "speed", "speed": speed})
}

// Speed returns the speed as a multiple of real time. It is 0 while the clock is paused.
func (clock Clock) Speed() float64 {
	clock.lab.t.Helper()
	return request[struct{ Speed float64 }](clock.lab, "time", nil).Speed
}

// Mode returns the mode, such as "real" or "paused".
func (clock Clock) Mode() string {
	clock.lab.t.Helper()
	return request[struct{ Mode string }](clock.lab, "time", nil).Mode
}
