package leaderlab

import (
	"testing"
	"time"
)

// checkDuration fails the test if a duration is negative, or above zero but below a millisecond. Such a value is
// usually a number without a unit, which Go reads as nanoseconds.
func checkDuration(t testing.TB, name string, duration time.Duration) {
	t.Helper()
	if duration != 0 && duration < time.Millisecond {
		t.Fatalf("leaderlab: %s is %v, but must be at least 1ms. Give it a unit, as in 30 * time.Second", name, duration)
	}
}
