package leaderlab

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"
)

// recorded builds a copy's history from pairs of a time in milliseconds and a line or an event kind.
func recorded(name string, pairs ...any) copyHistory {
	c := copyHistory{name: name}
	for i := 0; i < len(pairs); i += 2 {
		e := event{at: time.UnixMilli(int64(pairs[i].(int)))}
		e.kind, _ = pairs[i+1].(eventKind)
		e.line, _ = pairs[i+1].(string)
		c.events = append(c.events, e)
	}
	return c
}

func TestJudge(t *testing.T) {
	b := recorded("b", 1000, "go")
	for _, tc := range []struct {
		want   string
		cut    []string
		copies []copyHistory
	}{
		{"copies: 2, partitions: 1, handovers: 1", []string{"b"}, []copyHistory{recorded("a", 0, "go", 1049, "stop"), b}},
		{"a and b worked at once, for 0.05 s", nil, []copyHistory{recorded("a", 0, "go", 1050, exited), b}},
		{"copies: 2", nil, []copyHistory{recorded("a", 0, "go", 10, frozen, 2000, woken, 2300, "stop"), b}},
		{"a and b worked at once, for 0.20 s", nil, []copyHistory{recorded("a", 0, "go", 10, frozen, 2000, woken, 2500, "stop"), b}},
		{"inconclusive: no copy has ever worked", nil, []copyHistory{recorded("a", 0, "working"), recorded("b")}},
		{"inconclusive: fewer than two", nil, []copyHistory{recorded("a", 0, exited), b}},
		{"inconclusive: a never used its link", []string{"a"}, []copyHistory{recorded("a"), b}},
		{"inconclusive: a printed so much", nil, []copyHistory{{name: "a", dropped: 1}, b}},
	} {
		got, problems := judgeRules{}.judge(history{time.UnixMilli(9000), tc.copies, tc.cut, map[string]bool{"b": true}}, "go", "stop")
		if len(problems) > 0 {
			got = strings.Join(problems, "\n")
		}
		if !strings.HasPrefix(got, tc.want) {
			t.Errorf("got %q, want %q", got, tc.want)
		}
	}
}

// errorRecorder collects the errors that would fail a test.
type errorRecorder struct {
	testing.TB
	errors string
}

func (r *errorRecorder) Errorf(format string, args ...any) { r.errors += fmt.Sprintf(format, args...) }

func TestLongLastLineAndUnusedLink(t *testing.T) {
	recorder := &errorRecorder{TB: t}
	lab := Start(recorder)
	c := lab.Run("sh", "-c", "head -c 1000000 /dev/zero; printf go")
	c.Await("go")
	if c.outputBytes > 4*keptBytes {
		t.Errorf("kept %d bytes", c.outputBytes)
	}
	c.Cut()
	lab.NeverTwo("go", "")
	if !strings.Contains(recorder.errors, "copy-1 never used its link") || strings.Contains(recorder.errors, "ever worked") {
		t.Errorf("got %q", recorder.errors)
	}
}

func TestCheckWithSingleCopyIsRepeatedAtCleanup(t *testing.T) {
	for _, wantsError := range []bool{true, false} {
		recorder := &errorRecorder{}
		t.Run(fmt.Sprint(wantsError), func(t *testing.T) {
			recorder.TB = t
			lab := Start(recorder)
			lab.Run("echo", "go").Await("go")
			lab.NeverTwo("go", "")
			if recorder.errors != "" {
				t.Errorf("failed before the test ended: %q", recorder.errors)
			}
			if !wantsError {
				lab.Run("echo", "go").Await("go")
			}
		})
		if strings.Contains(recorder.errors, "fewer than two") != wantsError {
			t.Errorf("wantsError is %v, but got %q", wantsError, recorder.errors)
		}
	}
}

// The test reruns itself as a child that starts sleep and then dies. Both hold a pipe, which closes once both are gone.
func TestWatchdogKillsGroupWhenTestProcessDies(t *testing.T) {
	if os.Getenv("WATCHDOG_TEST_CHILD") != "" {
		// Where there is setsid, a shell leaves the group. It stops itself, because it could not be found during an exec.
		sleep := exec.Command("sh", "-c", "(setsid sh -c 'echo up; kill -STOP $$' || echo up) & exec sleep 120")
		sleep.ExtraFiles = []*os.File{os.Stdout}
		printed := make(chan event, 10)
		startProcess(t, sleep, func(e event) { printed <- e })
		<-printed
		fmt.Print("started")
		_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
		select {}
	}
	reader, writer, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	child := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	child.Env, child.Stdout = append(os.Environ(), "WATCHDOG_TEST_CHILD=1"), writer
	_ = child.Run()
	writer.Close()
	_ = reader.SetReadDeadline(time.Now().Add(time.Minute))
	if output, err := io.ReadAll(reader); err != nil || string(output) != "started" {
		t.Errorf("got %q and error %v", output, err)
	}
}
