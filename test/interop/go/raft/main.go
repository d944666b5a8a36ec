// Replays a random script on real members of go.etcd.io/raft/v3, configured as etcd does, and prints each step with
// everything that follows from it. A line that begins with a space is a result; every other line is a step.
//
//	raft SEED STEPS
package main

import (
	"bufio"
	crand "crypto/rand"
	"fmt"
	"math/rand"
	"os"
	"strconv"
	"strings"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

const members = 6

var out = bufio.NewWriterSize(os.Stdout, 1<<16)

func main() {
	seed, err := strconv.ParseInt(os.Args[1], 10, 64)
	check(err)
	steps, err := strconv.Atoi(os.Args[2])
	check(err)
	crand.Reader = draws{rand.New(rand.NewSource(seed))}
	newCluster(rand.New(rand.NewSource(-seed))).run(steps)
	check(out.Flush())
}

// Raft draws each election timeout from crypto/rand.Reader: one byte, and another one if it is above 9.
type draws struct{ random *rand.Rand }

func (d draws) Read(bytes []byte) (int, error) {
	for i := range bytes {
		bytes[i] = byte(d.random.Intn(10))
		print("  draw %d", bytes[i])
	}
	return len(bytes), nil
}

// A storage that remembers the members after the last applied change: raft begins with them when it restarts.
type storage struct {
	*raft.MemoryStorage
	membership pb.ConfState
	first      pb.ConfState
}

// Writes what raft's own Bootstrap writes: committed entries of term 1 that add the first members.
func (s *storage) bootstrap() {
	var entries []pb.Entry
	for i, id := range s.first.Voters {
		change := pb.ConfChange{Type: pb.ConfChangeAddNode, NodeID: id}
		data, err := change.Marshal()
		check(err)
		entries = append(entries, pb.Entry{Type: pb.EntryConfChange, Term: 1, Index: uint64(i + 1), Data: data})
	}
	check(s.Append(entries))
	check(s.SetHardState(pb.HardState{Term: 1, Commit: uint64(len(entries))}))
}

func (s *storage) InitialState() (pb.HardState, pb.ConfState, error) {
	hard, _, err := s.MemoryStorage.InitialState()
	return hard, s.membership, err
}

type member struct {
	id      uint64
	raft    *raft.RawNode
	storage *storage
	applied uint64
}

type cluster struct {
	random       *rand.Rand
	members      map[uint64]*member
	onTheWay     []pb.Message
	maxBytes     uint64
	maxInflight  int
	cutOff       uint64
	proposalSize int
}

func newCluster(random *rand.Rand) *cluster {
	c := &cluster{random: random, members: map[uint64]*member{}, maxBytes: 1 << 20, maxInflight: 512, proposalSize: 20}
	if random.Intn(2) == 0 {
		c.maxBytes, c.maxInflight, c.proposalSize = uint64(40+random.Intn(200)), 1+random.Intn(6), 100
	}
	first := []uint64{1, 2, 3, 4, 5}[:[]int{1, 3, 3, 5}[random.Intn(4)]]
	isBootstrapped := random.Intn(2) == 0
	if isBootstrapped {
		print("bootstrap voters %s maxBytes %d maxInflight %d", ids(first), c.maxBytes, c.maxInflight)
	} else {
		print("start voters %s maxBytes %d maxInflight %d", ids(first), c.maxBytes, c.maxInflight)
	}
	for id := uint64(1); id <= members; id++ {
		s := &storage{MemoryStorage: raft.NewMemoryStorage()}
		if id <= uint64(len(first)) {
			s.first = pb.ConfState{Voters: first}
			s.membership = s.first
			if isBootstrapped {
				s.bootstrap()
			} else {
				check(s.ApplySnapshot(pb.Snapshot{Metadata: pb.SnapshotMetadata{Index: 1, Term: 1, ConfState: s.first}}))
				check(s.SetHardState(pb.HardState{Term: 1, Commit: 1}))
			}
		}
		c.members[id] = &member{id: id, storage: s}
		c.start(c.members[id], s.lastSnapshot().Metadata.Index)
	}
	return c
}

func (s *storage) lastSnapshot() pb.Snapshot {
	snapshot, err := s.Snapshot()
	check(err)
	return snapshot
}

func (c *cluster) start(m *member, applied uint64) {
	m.applied = applied
	node, err := raft.NewRawNode(&raft.Config{
		ID: m.id, ElectionTick: 10, HeartbeatTick: 1, Storage: m.storage, Applied: applied, MaxSizePerMsg: c.maxBytes,
		MaxInflightMsgs: c.maxInflight, CheckQuorum: true, PreVote: true, Logger: silent{},
	})
	check(err)
	m.raft = node
}

func (c *cluster) run(steps int) {
	for i := range steps {
		if i%150 == 0 {
			c.cutOff = uint64(c.random.Intn(2 * members))
		}
		m := c.members[c.anyMember()]
		m = c.step(i, m)
		// Now and then, several inputs come before the next batch.
		if m != nil && c.random.Intn(8) > 0 {
			c.takeAll(m)
		}
	}
}

func (c *cluster) anyMember() uint64 { return uint64(1 + c.random.Intn(members)) }

// Does one step, and returns the member that it was for.
func (c *cluster) step(i int, m *member) *member {
	kind := c.random.Intn(1000)
	switch {
	case kind < 380:
		print("tick %d", m.id)
		m.raft.Tick()
	case kind < 880:
		return c.deliver(kind < 400)
	case kind < 930:
		data := strings.Repeat("x", c.random.Intn(c.proposalSize)) + strconv.Itoa(i)
		print("propose %d %s", m.id, data)
		refused(m.raft.Propose([]byte(data)))
	case kind < 950:
		print("read %d r%d", m.id, i)
		m.raft.ReadIndex([]byte(fmt.Sprint("r", i)))
	case kind < 960:
		to := c.anyMember()
		print("transfer %d %d", m.id, to)
		m.raft.TransferLeader(to)
	case kind < 965:
		print("campaign %d", m.id)
		check(m.raft.Campaign())
	case kind < 970:
		to := c.anyMember()
		print("unreachable %d %d", m.id, to)
		m.raft.ReportUnreachable(to)
	case kind < 980:
		c.proposeChange(m)
	case kind < 990:
		return c.compact(m)
	case kind < 995:
		print("restart %d", m.id)
		c.start(m, m.applied)
	default:
		print("replay %d", m.id)
		snapshot := m.storage.lastSnapshot()
		m.storage.membership = snapshot.Metadata.ConfState
		if raft.IsEmptySnap(snapshot) {
			m.storage.membership = m.storage.first
		}
		c.start(m, snapshot.Metadata.Index)
	}
	return m
}

func (c *cluster) deliver(isDoubled bool) *member {
	if len(c.onTheWay) == 0 {
		return nil
	}
	// Most messages arrive in order.
	at := c.random.Intn(1 + c.random.Intn(1+c.random.Intn(len(c.onTheWay))))
	message := c.onTheWay[at]
	isLost := c.random.Intn(20) == 0 || message.To == c.cutOff || message.From == c.cutOff
	if !isDoubled || isLost {
		c.onTheWay = append(c.onTheWay[:at:at], c.onTheWay[at+1:]...)
	}
	switch {
	case isLost:
		print("lose %d", at)
	case isDoubled:
		print("double %d", at)
	default:
		print("deliver %d", at)
	}
	if !isLost {
		_ = c.members[message.To].raft.Step(message)
		return c.members[message.To]
	}
	if message.Type == pb.MsgSnap {
		ok := c.random.Intn(2) == 0
		print("reportSnapshot %d %d %t", message.From, message.To, ok)
		status := raft.SnapshotFailure
		if ok {
			status = raft.SnapshotFinish
		}
		c.members[message.From].raft.ReportSnapshot(message.To, status)
		return c.members[message.From]
	}
	return nil
}

var changes = map[string]pb.ConfChangeType{
	"addVoter": pb.ConfChangeAddNode, "addLearner": pb.ConfChangeAddLearnerNode, "remove": pb.ConfChangeRemoveNode,
	"update": pb.ConfChangeUpdateNode,
}

func (c *cluster) proposeChange(m *member) {
	kind := []string{"addVoter", "addVoter", "addLearner", "remove", "update"}[c.random.Intn(5)]
	change := pb.ConfChange{Type: changes[kind], NodeID: c.anyMember(), Context: []byte("ok")}
	if c.random.Intn(5) == 0 {
		change.Context = []byte("no")
	}
	data, err := change.Marshal()
	check(err)
	print("change %d %s %d %s %d", m.id, kind, change.NodeID, change.Context, len(data))
	refused(m.raft.ProposeConfChange(change))
}

func (c *cluster) compact(m *member) *member {
	if m.applied <= m.storage.lastSnapshot().Metadata.Index {
		return nil
	}
	state := fmt.Sprint("s", m.applied)
	_, err := m.storage.CreateSnapshot(m.applied, &m.storage.membership, []byte(state))
	check(err)
	first, err := m.storage.FirstIndex()
	check(err)
	index := first + uint64(c.random.Intn(int(m.applied-first+1)))
	print("compact %d %d %s %d", m.id, m.applied, state, index)
	check(m.storage.Compact(index))
	return m
}

// Does what each batch asks for, until there is none.
func (c *cluster) takeAll(m *member) {
	print("take %d", m.id)
	for m.raft.HasReady() {
		ready := m.raft.Ready()
		if !raft.IsEmptyHardState(ready.HardState) {
			check(m.storage.SetHardState(ready.HardState))
		}
		if snapshot := ready.Snapshot; !raft.IsEmptySnap(snapshot) {
			check(m.storage.ApplySnapshot(snapshot))
			m.storage.membership = snapshot.Metadata.ConfState
			m.applied = snapshot.Metadata.Index
			print("  install %s", showSnapshot(snapshot))
		}
		if len(ready.Entries) > 0 {
			check(m.storage.Append(ready.Entries))
			print("  save%s", showEntries(ready.Entries))
		}
		for _, message := range ready.Messages {
			print("  send %s", showMessage(message))
			c.onTheWay = append(c.onTheWay, message)
		}
		for _, read := range ready.ReadStates {
			print("  read %d %s", read.Index, read.RequestCtx)
		}
		for _, entry := range ready.CommittedEntries {
			m.apply(entry)
		}
		m.raft.Advance(ready)
	}
	m.show()
}

func (m *member) apply(entry pb.Entry) {
	m.applied = entry.Index
	if entry.Type == pb.EntryNormal {
		print("  apply %d/%d %s", entry.Term, entry.Index, entry.Data)
		return
	}
	var change pb.ConfChange
	check(change.Unmarshal(entry.Data))
	voters := m.storage.membership.Voters
	isLast := len(voters) == 1 && voters[0] == change.NodeID
	if string(change.Context) == "no" || isLast {
		change.NodeID = raft.None
	}
	m.storage.membership = *m.raft.ApplyConfChange(change)
	print("  apply %d/%d change %s", entry.Term, entry.Index, showMembership(m.storage.membership))
}

func (m *member) show() {
	status := m.raft.Status()
	print("  %s term %d vote %d leader %d commit %d applied %d transferee %d", status.RaftState, status.Term, status.Vote,
		status.Lead, status.Commit, status.Applied, status.LeadTransferee)
	if status.RaftState != raft.StateLeader {
		return
	}
	for id := uint64(1); id <= members; id++ {
		if p, ok := status.Progress[id]; ok {
			print("  member %d %s match %d next %d learner %t active %t paused %t inflight %d snapshot %d", id, p.State, p.Match,
				p.Next, p.IsLearner, p.RecentActive, p.IsPaused(), p.Inflights.Count(), p.PendingSnapshot)
		}
	}
}

func showMessage(m pb.Message) string {
	text := fmt.Sprintf("%d>%d %s term %d log %d/%d commit %d", m.From, m.To, m.Type, m.Term, m.LogTerm, m.Index, m.Commit)
	if m.Reject {
		text += fmt.Sprintf(" reject %d", m.RejectHint)
	}
	switch {
	case m.Type == pb.MsgProp || m.Type == pb.MsgReadIndex || m.Type == pb.MsgReadIndexResp:
		text += fmt.Sprintf(" bytes %d", len(m.Entries[0].Data))
	case len(m.Entries) > 0:
		text += showEntries(m.Entries)
	}
	if len(m.Context) > 0 {
		text += fmt.Sprintf(" context %s", m.Context)
	}
	if m.Snapshot != nil {
		text += " " + showSnapshot(*m.Snapshot)
	}
	return text
}

func showEntries(entries []pb.Entry) string {
	first, last := entries[0], entries[len(entries)-1]
	return fmt.Sprintf(" entries %d/%d to %d/%d", first.Term, first.Index, last.Term, last.Index)
}

func showSnapshot(s pb.Snapshot) string {
	return fmt.Sprintf("snapshot %d/%d %q %s", s.Metadata.Term, s.Metadata.Index, s.Data, showMembership(s.Metadata.ConfState))
}

func showMembership(m pb.ConfState) string {
	return fmt.Sprintf("voters %s learners %s", ids(m.Voters), ids(m.Learners))
}

func ids(all []uint64) string {
	return strings.Trim(strings.ReplaceAll(fmt.Sprint(all), " ", ","), "[]")
}

func refused(err error) {
	if err != nil {
		print("  refused: %v", err)
	}
}

func print(format string, values ...any) { fmt.Fprintf(out, format+"\n", values...) }

func check(err error) {
	if err != nil {
		out.Flush()
		panic(err)
	}
}

type silent struct{}

func (silent) Debug(...any)                   {}
func (silent) Debugf(string, ...any)          {}
func (silent) Error(...any)                   {}
func (silent) Errorf(string, ...any)          {}
func (silent) Info(...any)                    {}
func (silent) Infof(string, ...any)           {}
func (silent) Warning(...any)                 {}
func (silent) Warningf(string, ...any)        {}
func (silent) Fatal(values ...any)            { panic(fmt.Sprint(values...)) }
func (silent) Fatalf(f string, values ...any) { panic(fmt.Sprintf(f, values...)) }
func (silent) Panic(values ...any)            { panic(fmt.Sprint(values...)) }
func (silent) Panicf(f string, values ...any) { panic(fmt.Sprintf(f, values...)) }
