package leaderlab

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
)

// failedTest looks like a test that has failed, and keeps what is logged.
type failedTest struct {
	testing.TB
	log string
}

func (t *failedTest) Failed() bool    { return true }
func (t *failedTest) Log(args ...any) { t.log += fmt.Sprint(args...) }

func TestOnlyAFailedTestLeavesATrace(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("LEADERLAB_TRACE_DIR", folder)
	failed := &failedTest{}
	t.Run("passes", func(t *testing.T) { StartLightning(t).REST("/v1/getinfo", nil) })
	t.Run("fails", func(t *testing.T) {
		failed.TB = t
		lab := StartLightning(failed)
		lab.t = t
		lab.Fault("lndError", map[string]any{"method": "AddInvoice", "message": "out of order", "count": 1})
		expectFatal(t, lab, "out of order", func() { lab.REST("/v1/invoices", map[string]any{"memo": "tea"}) })
		lab.t = failed
	})
	if want := `AddInvoice(memo=tea) → UNKNOWN "out of order"`; !strings.Contains(failed.log, want) {
		t.Errorf("logged %q, want %q", failed.log, want)
	}
	if files, _ := filepath.Glob(filepath.Join(folder, "*.jsonl")); len(files) != 1 || !strings.Contains(failed.log, files[0]) {
		t.Errorf("saved %v, want the one file that %q names", files, failed.log)
	}
}
