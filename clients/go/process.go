package leaderlab

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

// keptBytes is the number of bytes kept from each end of an overlong line.
const keptBytes = 32 << 10

// watchdogScript waits for its input to close. Then it kills the group $0, and each process that has the variable $1.
const watchdogScript = `read -r _; kill -KILL "-$0"
for file in $(grep -lz "^$1=" /proc/[0-9]*/environ); do pid=${file#/proc/}; kill -KILL "${pid%/*}"; done`

var groupCount atomic.Int64

// processGroup is a process and its children, which are killed when it exits.
type processGroup struct {
	pid      int
	marker   string // The name of a variable that every descendant inherits.
	exitedAt atomic.Pointer[time.Time]
	exitCode int         // Read it only once finished is set.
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
	marker := fmt.Sprintf("LEADERLAB_GROUP_%d_%d_%d", os.Getpid(), time.Now().UnixNano(), groupCount.Add(1))
	cmd.Env = append(cmd.Environ(), marker+"=1")
	if err := cmd.Start(); err != nil {
		output.Close()
		t.Fatalf("leaderlab: %v", err)
	}
	group := &processGroup{pid: cmd.Process.Pid, marker: marker}
	stopWatchdog := startWatchdog(group.pid, marker)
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
		group.exitCode = cmd.ProcessState.ExitCode()
		exitedAt := time.Now()
		group.exitedAt.Store(&exitedAt)
		group.signalAll(syscall.SIGKILL)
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
func startWatchdog(groupID int, marker string) (stop func()) {
	watchdog := exec.Command("/bin/sh", "-c", watchdogScript, strconv.Itoa(groupID), marker)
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
		group.signalAll(signal)
	}
}

// signalAll signals the group and, on Linux, the descendants that have left it, for example with setsid. Those do not
// get SIGTERM, because their graceful shutdown is up to the program.
func (group *processGroup) signalAll(signal syscall.Signal) {
	_ = syscall.Kill(-group.pid, signal)
	if signal == syscall.SIGTERM {
		return
	}
	files, _ := filepath.Glob("/proc/[0-9]*/environ")
	for _, file := range files {
		if environment, _ := os.ReadFile(file); bytes.Contains(environment, []byte(group.marker+"=")) {
			if pid, err := strconv.Atoi(filepath.Base(filepath.Dir(file))); err == nil {
				_ = syscall.Kill(pid, signal)
			}
		}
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
