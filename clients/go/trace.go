package leaderlab

import (
	"bytes"
	"fmt"
	"runtime/debug"
)

const maxTestNameRunes = 1000

// explainFailure logs what the app and lnd said to each other if the test has failed. The lab saves that as a trace.
func (lab *LightningLab) explainFailure() {
	lab.t.Helper()
	// A test that panics runs its cleanups before it counts as failed.
	isPanicking := bytes.Contains(debug.Stack(), []byte("\npanic("))
	if !(lab.t.Failed() || isPanicking) || lab.hasNamedTrace {
		return
	}
	var report struct{ Text string }
	err := lab.isolate(func(lab *LightningLab) error {
		report = request[struct{ Text string }](lab, "trace/save", map[string]string{"name": fmt.Sprintf("%.*s", maxTestNameRunes, lab.t.Name())})
		return nil
	})
	if err != nil {
		report.Text = fmt.Sprintf("leaderlab got no trace: %v", err)
	}
	lab.t.Log(report.Text)
}
