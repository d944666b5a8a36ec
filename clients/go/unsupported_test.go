package leaderlab

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"testing"
)

// skipRecorder ends the goroutine on Skipf, but does not skip the test.
type skipRecorder struct {
	testing.TB
	reason string
}

func (r *skipRecorder) Skipf(format string, args ...any) {
	r.reason = fmt.Sprintf(format, args...)
	runtime.Goexit()
}

func expectSkip(t *testing.T, want string, call func(testing.TB)) {
	t.Helper()
	recorder, done := &skipRecorder{TB: t}, make(chan struct{})
	go func() {
		defer close(done)
		call(recorder)
	}()
	<-done
	if !strings.HasPrefix(recorder.reason, CodeUnsupported) || !strings.Contains(recorder.reason, want) {
		t.Errorf("skipped with %q, want %q", recorder.reason, want)
	}
}

// A start is refused before the lab looks for the programs.
func TestARefusedStartSkips(t *testing.T) {
	t.Setenv("LEADERLAB_REAL", t.TempDir())
	expectSkip(t, "cannot have --nodes", func(t testing.TB) { StartLightningCluster(t, 2) })
	Start(t).Address("client")
}

func TestARefusedRequestSkips(t *testing.T) {
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, `{"error": "real lnd cannot do that", "code": "LAB_UNSUPPORTED"}`, http.StatusConflict)
	}))
	defer api.Close()
	expectSkip(t, "cannot do that", func(t testing.TB) { (&LightningLab{t: t, Control: api.URL}).ExpireInvoice("") })
	expectSkip(t, "cannot do that", func(t testing.TB) {
		StartLightning(t).Sweep(SweepOptions{
			Run: func(lab *LightningLab) error {
				lab.Control = api.URL
				lab.ExpireInvoice("")
				return nil
			},
			Check: func(*LightningLab, SweepGain) error { return nil },
		})
	})
}
