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

// withMilliseconds copies fields, and converts each duration to milliseconds. JSON would send it as nanoseconds.
func withMilliseconds[Value any](fields map[string]Value) map[string]any {
	converted := map[string]any{}
	for name, value := range fields {
		switch value := any(value).(type) {
		case time.Duration:
			converted[name] = value.Milliseconds()
		case map[string]time.Duration:
			converted[name] = withMilliseconds(value)
		case map[string]any:
			converted[name] = withMilliseconds(value)
		default:
			converted[name] = value
		}
	}
	return converted
}
