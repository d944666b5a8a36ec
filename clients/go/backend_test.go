package leaderlab

import (
	"bufio"
	"io"
	"net"
	"strings"
	"testing"
	"time"
)

func TestLostLockHasOneTTL(t *testing.T) {
	b := recorded("b", 1000, "go")
	backend := judgeRules{hasBackend: true, ttl: 3 * time.Second}
	allowsFreeze := judgeRules{ttl: 3 * time.Second, allowFreezeOverlap: true}
	for _, tc := range []struct {
		want  string
		rules judgeRules
		a     copyHistory
	}{
		{"accepted overlaps: 1", backend, recorded("a", 0, "go", 900, halfOpened, 3900, "stop")},
		{"worked at once", backend, recorded("a", 0, "go", 900, halfOpened, 3901, "stop")},
		{"worked at once", allowsFreeze, recorded("a", 0, "go", 900, halfOpened, 2000, "stop")},
		{"accepted overlaps: 1", allowsFreeze, recorded("a", 0, "go", 10, frozen, 2000, woken, 4000, "stop")},
		{"worked at once", backend, recorded("a", 0, "go", 10, frozen, 2000, woken, 4000, "stop")},
		{"worked at once", allowsFreeze, recorded("a", 0, "go", 10, frozen, 2000, woken, 2100, "stop", 2500, "go", 3000, "stop")},
		{"c worked without ever using its link to the backend", backend, recorded("c", 0, "go", 10, "stop")},
	} {
		run := history{time.UnixMilli(9000), []copyHistory{tc.a, b}, nil, map[string]bool{"a": true, "b": true}}
		summary, problems := tc.rules.judge(run, "go", "stop")
		if got := summary + strings.Join(problems, "\n"); !strings.Contains(got, tc.want) {
			t.Errorf("got %q, want %q", got, tc.want)
		}
	}
}

func TestBackendLink(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	lab := Start(t, "--backend="+listener.Addr().String())
	check, _ := listener.Accept()
	check.Close()
	client, err := net.Dial("tcp", lab.Address("client"))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	server, _ := listener.Accept()
	defer server.Close()
	_, _ = server.Write([]byte("hi\n"))
	if line, _ := bufio.NewReader(client).ReadString('\n'); line != "hi\n" || !lab.wasLinkUsed("client") {
		t.Errorf("got %q", line)
	}
	lab.HalfOpen("client")
	if _, err := server.Read(make([]byte, 1)); err != io.EOF {
		t.Errorf("the server got %v", err)
	}
	lab.Heal("client")
	lab.Run("sh", "-c", `[ "$LAB_BACKEND" = {backend} ] && [ {backend} = {backend-host}:{backend-port} ] && echo same`).Await("same")
}
