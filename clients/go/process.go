package leaderlab

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

// keptBytes is the number of bytes kept from each end of an overlong line.
const keptBytes = 32 << 10

// processGroup is a process and its children, which are killed when it exits.
type processGroup struct {
	pid      int
	exitedAt atomic.Pointer[time.Time]
	finished atomic.Bool // Set once the process has exited and its output has been read.
}

// startProcess starts a command in its own process group, and records its lines and its exit.
func startProcess(t testing.TB, cmd *exec.Cmd, record func(event)) *processGroup {
	t.Helper()
	output, input, err := os.Pipe()
	if err != nil {
		t.Fatalf("leaderlab: %v", err)
	}
	defer input.Close()
	cmd.Stdout, cmd.Stderr = input, input
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		output.Close()
		t.Fatalf("leaderlab: %v", err)
	}
	group := &processGroup{pid: cmd.Process.Pid}
	stopWatchdog := startWatchdog(group.pid)
	drained := make(chan struct{})
	go func() {
		defer close(drained)
		readLines(output, func(line string) {
			// A line that is read after the exit gets the exit's timestamp, so that a dead copy never appears to work.
			at := time.Now()
			if exitedAt := group.exitedAt.Load(); exitedAt != nil {
				at = *exitedAt
			}
			record(event{printed, line, at})
		})
	}()
	go func() {
		_ = cmd.Wait()
		exitedAt := time.Now()
		group.exitedAt.Store(&exitedAt)
		_ = syscall.Kill(-group.pid, syscall.SIGKILL)
		stopWatchdog()
		select {
		case <-drained:
		case <-time.After(2 * time.Second): // A daemon that left the group holds the pipe open.
		}
		output.Close()
		record(event{kind: exited, at: exitedAt})
		group.finished.Store(true)
	}()
	return group
}

// startWatchdog starts a shell that kills the group if the test process dies without cleaning up, as it does after
// `go test -timeout`. It is only a fallback, so a failure to start it is ignored.
func startWatchdog(groupID int) (stop func()) {
	watchdog := exec.Command("/bin/sh", "-c", `read -r _; kill -KILL "-$0"`, strconv.Itoa(groupID))
	watchdog.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if _, err := watchdog.StdinPipe(); err != nil || watchdog.Start() != nil {
		return func() {}
	}
	return func() {
		_ = watchdog.Process.Kill()
		_ = watchdog.Wait()
	}
}

func (group *processGroup) signal(signal syscall.Signal) {
	if group.exitedAt.Load() == nil {
		_ = syscall.Kill(-group.pid, signal)
	}
}

func (group *processGroup) stop(signal syscall.Signal) {
	group.signal(signal)
	if !waitUntil(5*time.Second, group.finished.Load) {
		group.signal(syscall.SIGKILL)
		waitUntil(time.Minute, group.finished.Load)
	}
}

// readLines calls onLine for each line, including an unterminated last one. An overlong line loses its middle rather
// than its end, because a work marker often follows output that has no newline.
func readLines(input io.Reader, onLine func(string)) {
	reader := bufio.NewReaderSize(input, keptBytes)
	head, tail := "", ""
	for {
		chunk, err := reader.ReadSlice('\n')
		if tail += string(chunk); len(tail) > 2*keptBytes {
			if head == "" {
				head = tail[:keptBytes] + " [truncated] "
			}
			tail = tail[len(tail)-keptBytes:]
		}
		if err == bufio.ErrBufferFull {
			continue
		}
		if tail != "" {
			onLine(strings.TrimRight(head+tail, "\r\n"))
		}
		if err != nil {
			return
		}
		head, tail = "", ""
	}
}
