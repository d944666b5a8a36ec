package leaderlab

import (
	"errors"
	"fmt"
	"net/http"
	"runtime"
	"testing"
	"time"
)

// maxErrorRunes keeps a result below the API's limit of 16 kB, because a rune takes up to 6 bytes in JSON. The lab shows
// only the first 600.
const maxErrorRunes = 700

// SweepOptions are the options of Sweep. Run and Check are required.
//
// Errors are expected after a fault, so the functions must return them, and not report them to the test.
// Each call gets its own goroutine and its own handle to the lab. Where a method would fail the test, that handle ends
// the goroutine and fails only the call, as does a panic. Do not keep the handle after the call.
type SweepOptions struct {
	// Run takes your app through its happy path, and waits for the outcome. A call that outlasts the patience is
	// abandoned, so it may overlap with later calls.
	Run func(lab *LightningLab) error
	// Check returns an error unless your app's books are right. It is retried.
	Check func(lab *LightningLab, gain SweepGain) error
	// Setup prepares each run, for example by funding a new account. No fault is injected into it.
	Setup func(lab *LightningLab) error
	// Restart restarts your app with its data. If that repairs the books, the fault passes as late.
	Restart func(lab *LightningLab) error
	// Crash kills your app without warning, and waits for its exit. It adds the fault "crash", and needs Restart.
	Crash func(lab *LightningLab) error

	Stall     time.Duration // How long the fault "stall" delays a payment. Exceed your app's timeouts. The default is 3.5 s.
	KeepGoing bool          // Goes on after a failure, and groups the failures that have the same findings.
	Patience  time.Duration // How long your app may take to catch up. The default is 10 seconds.
	Outage    time.Duration // The least time for which a fault lasts. The default is 100 ms, and 3.5 s for the fault "outage".
	Only      string        // Plays only one kind of fault, one point, or both, as in "kill unpaid".
	NoReboot  bool          // Leaves out the fault "reboot", in which lnd answers with the errors of a restart.
	NoAbort   bool          // Leaves out the fault "abort", in which only the payment call ends with an error.
	NoLapse   bool          // Leaves out the fault "lapse", in which blocks pass until lnd cancels a held payment.
}

// SweepGain is what your node has gained in its channels and on chain, after fees. A loss is negative.
type SweepGain struct {
	GainedMsat      int64 // Since the sweep began.
	GainedInRunMsat int64 // Since the last run began, with its Setup.
}

// SweepReport describes a sweep that has passed. Each fault is named as Only takes it.
type SweepReport struct {
	Message   string // What was played, and what was left out.
	Played    []string
	Unreached []string // The faults whose point your app passed at first, but did not reach again.
	Late      []string // The faults after which your app needed Restart.
}

type sweepStep struct {
	ID             int
	Action, Status string
	SweepGain
	SweepReport
}

// Sweep runs your app's happy path, and then again with each fault at each of its points. It logs its progress. It
// fails the test at the first fault that your app does not survive, or if it is inconclusive.
func (lab *LightningLab) Sweep(options SweepOptions) SweepReport {
	lab.t.Helper()
	if options.Run == nil || options.Check == nil {
		lab.t.Fatalf("leaderlab: a sweep needs both Run and Check; set them in SweepOptions")
	}
	checkDuration(lab.t, "Patience", options.Patience)
	checkDuration(lab.t, "Outage", options.Outage)
	checkDuration(lab.t, "Stall", options.Stall)
	started := request[struct{ ID int }](lab, "sweeps", struct {
		PatienceMs int64  `json:"patienceMs,omitempty"`
		OutageMs   int64  `json:"outageMs,omitempty"`
		StallMs    int64  `json:"stallMs,omitempty"`
		KeepGoing  bool   `json:"keepGoing,omitempty"`
		Only       string `json:"only,omitempty"`
		Reboot     bool   `json:"reboot"`
		Abort      bool   `json:"abort"`
		Lapse      bool   `json:"lapse"`
		CanSetUp   bool   `json:"canSetUp,omitempty"`
		CanCrash   bool   `json:"canCrash,omitempty"`
		CanRestart bool   `json:"canRestart,omitempty"`
	}{
		options.Patience.Milliseconds(), options.Outage.Milliseconds(), options.Stall.Milliseconds(),
		options.KeepGoing, options.Only, !options.NoReboot, !options.NoAbort, !options.NoLapse,
		options.Setup != nil, options.Crash != nil, options.Restart != nil,
	})

	path := fmt.Sprintf("sweeps/%d", started.ID)
	var step sweepStep
	skips := make(chan skipError, 1) // Only the test's own goroutine may skip it.
	defer func() {
		if step.Action != "end" {
			lab.sendBestEffort(http.MethodDelete, path, nil)
		}
	}()
	for step.Action != "end" {
		step = request[sweepStep](lab, path+"/next", struct{}{})
		select {
		case reason := <-skips:
			lab.t.Skipf("%s", reason)
		default:
		}
		switch step.Action {
		case "setup":
			lab.startStep(path, step.ID, skips, options.Setup)
		case "crash":
			lab.startStep(path, step.ID, skips, options.Crash)
		case "run":
			lab.startStep(path, step.ID, skips, options.Run)
		case "check":
			gain := step.SweepGain
			lab.startStep(path, step.ID, skips, func(lab *LightningLab) error { return options.Check(lab, gain) })
		case "restart":
			lab.startStep(path, step.ID, skips, options.Restart)
		case "log":
			lab.t.Logf("leaderlab: %s", step.Message)
		}
	}
	if step.Status != "pass" {
		lab.hasNamedTrace = true
		lab.t.Fatalf("leaderlab: %s", step.Message)
	}
	return step.SweepReport
}

// startStep calls a function in the background and posts its result. The lab decides how long to wait for that.
func (lab *LightningLab) startStep(path string, id int, skips chan<- skipError, call func(*LightningLab) error) {
	handle := *lab
	go func() {
		result := map[string]any{"id": id}
		if err := handle.isolate(call); err != nil {
			if reason, isSkip := errors.AsType[skipError](err); isSkip {
				select {
				case skips <- reason:
				default:
				}
			}
			result["error"] = fmt.Sprintf("%.*s", maxErrorRunes, fmt.Sprint(err))
		}
		// An abandoned call may end after its sweep, or after the test.
		handle.sendBestEffort(http.MethodPost, path+"/result", result)
	}()
}

// sendBestEffort sends a request to the control API, and ignores any failure.
func (lab *LightningLab) sendBestEffort(method, path string, body any) {
	_ = lab.isolate(func(lab *LightningLab) error {
		lab.sendToAPI(method, path, body)
		return nil
	})
}

// isolate calls a function with a handle to the lab that cannot fail the test, and waits until it has ended in any way.
func (lab *LightningLab) isolate(call func(*LightningLab) error) error {
	t := &isolatedTB{TB: lab.t, result: make(chan error, 1)}
	handle := *lab
	handle.t = t
	done := make(chan struct{})
	go func() {
		defer close(done)
		err := errors.New("it called runtime.Goexit, as t.Fatal does; return an error instead")
		defer func() {
			if value := recover(); value != nil {
				err = fmt.Errorf("panic: %v", value)
			}
			t.record(err)
		}()
		err = call(&handle)
	}()
	<-done
	return <-t.result
}

// isolatedTB intercepts Fatalf and Skipf, which are the only ways in which a LightningLab ends its test.
type isolatedTB struct {
	testing.TB
	result chan error
}

func (t *isolatedTB) Fatalf(format string, args ...any) {
	t.record(fmt.Errorf(format, args...))
	runtime.Goexit()
}

// skipError is the reason of a Skipf that was intercepted.
type skipError string

func (e skipError) Error() string { return string(e) }

func (t *isolatedTB) Skipf(format string, args ...any) {
	t.record(skipError(fmt.Sprintf(format, args...)))
	runtime.Goexit()
}

// record keeps the first result, and drops later ones.
func (t *isolatedTB) record(err error) {
	select {
	case t.result <- err:
	default:
	}
}
