package leaderlab

import (
	"reflect"
	"strings"
	"testing"
	"time"
)

// TestOperations runs the clock, the network, faults and reports on one shared cluster.
func TestOperations(t *testing.T) {
	shared := StartLightningCluster(t, 2)
	run := func(name string, test func(*testing.T, *LightningLab)) {
		t.Run(name, func(t *testing.T) {
			lab := *shared
			lab.t = t
			test(t, &lab)
		})
	}
	run("a peer has its own credentials", testCredentials)
	run("peers and channels come and go", testNetwork)
	run("faults are listed and undone", testFaults)
	run("failed calls are selected", testCallFilter)
	run("a paused clock expires an invoice and still fails over", testClock)
}

func expectEqual(t *testing.T, what string, got, want any) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s: got %#v, want %#v", what, got, want)
	}
}

func last(reply map[string]any, field string) map[string]any {
	items := reply[field].([]any)
	return items[len(items)-1].(map[string]any)
}

func testCredentials(t *testing.T, lab *LightningLab) {
	alice := lab.Node("alice")
	info := alice.Info()
	expectEqual(t, "her key", alice.REST("/v1/getinfo", nil)["identity_pubkey"], info.Pubkey)
	expectEqual(t, "her state", info.State, "SERVER_ACTIVE")
	if info.GRPCHost == "" || info.GRPCHost == lab.GRPCHost || info.Pubkey == lab.Node("lnd").Info().Pubkey {
		t.Errorf("alice has %s and %s", info.GRPCHost, info.Pubkey)
	}
	expectFatal(t, lab, "etcd is not an lnd node", func() { lab.Node("etcd").Info() })
}

func testNetwork(t *testing.T, lab *LightningLab) {
	bob := lab.AddPeer("bob", NodeOptions{Alias: new("Bob"), LndVersion: new("0.19"), LndFlags: []string{"--accept-keysend"}})
	terms := ChannelOptions{Pushed: 30_000, Private: true, BaseFeeMsat: new(int64(0)), FeeRatePPM: new(int64(250))}
	point := lab.OpenChannel("bob", "lnd", 100_000, terms)
	channel, fees := last(bob.REST("/v1/channels", nil), "channels"), last(bob.REST("/v1/fees", nil), "channel_fees")
	expectEqual(t, "the channel", []any{channel["channel_point"], channel["remote_balance"], channel["private"]}, []any{point, "30000", true})
	expectEqual(t, "its fees", []any{fees["base_fee_msat"], fees["fee_per_mil"]}, []any{"0", "250"})

	lab.SetNode("bob", NodeOptions{Alias: new("Robert"), LndFlags: []string{}})
	details := lab.Status().Nodes[3]
	expectEqual(t, "the settings", []any{details.Alias, details.Version[:4], len(details.Flags)}, []any{"Robert", "0.19", 0})

	expectEqual(t, "a force close", lab.CloseChannel(point, CloseOptions{Force: true, By: "lnd", Unconfirmed: true}).IsForced, true)
	closing := last(lab.REST("/v1/channels/pending", nil), "waiting_close_channels")["channel"].(map[string]any)
	expectEqual(t, "lnd has closed", strings.Contains(closing["chan_status_flags"].(string), "LocalCloseInitiator"), true)
	expectEqual(t, "the pending close", lab.Status().PendingCloses[0].ChannelPoint, point)
	pending := lab.OpenChannel("bob", "alice", 50_000, ChannelOptions{Unconfirmed: true})
	channels := lab.Status().Channels
	expectEqual(t, "an unconfirmed channel", channels[len(channels)-1].Status, "pending")
	closed := lab.RemovePeer("bob", RemovePeerOptions{Force: true})[0]
	expectEqual(t, "bob's last channel", []any{closed.ChannelPoint, closed.IsForced}, []any{pending, true})
}

func testFaults(t *testing.T, lab *LightningLab) {
	fault := lab.Fault("latency", map[string]any{"link": "client:proxy", "latencyMs": time.Millisecond, "forMs": time.Hour})
	expectEqual(t, "the latency", fault.Spec["latencyMs"], 1.0)
	lab.Node("lnd").Override(map[string]any{"blockHeight": 7, "callDelayMs": map[string]time.Duration{"GetInfo": time.Millisecond}})
	expectEqual(t, "the overridden height", lab.REST("/v1/getinfo", nil)["block_height"], 7.0)
	expectEqual(t, "the fault had an effect", lab.Faults()[0].Hits > 0, true)
	fault.Undo()
	fault.Undo()
	expectEqual(t, "the remaining faults", len(lab.Faults()), 2)
	for _, override := range lab.Faults() {
		override.Undo()
	}
	expectEqual(t, "the height", lab.REST("/v1/getinfo", nil)["block_height"], float64(lab.Status().Height))
}

func testCallFilter(t *testing.T, lab *LightningLab) {
	expectFatal(t, lab, "/v1/invoices", func() { lab.REST("/v1/invoices", map[string]any{"value": -1}) })
	lab.REST("/v1/invoices", map[string]any{"value": 1})
	failed := lab.Calls("AddInvoice", CallFilter{Failed: true, Node: lab.Node("lnd").Name})
	expectEqual(t, "the failed calls", []any{len(failed), failed[0].Request["value"]}, []any{1, "-1"})
	expectEqual(t, "the latest call", lab.Calls("AddInvoice", CallFilter{Limit: 1})[0].Request["value"], "1")
}

func testClock(t *testing.T, lab *LightningLab) {
	invoice := lab.REST("/v1/invoices", map[string]any{"value": 1, "expiry": 25 * 3600})["payment_request"].(string)
	clock := lab.Time()
	clock.SetSpeed(2)
	expectEqual(t, "a fast clock", []any{clock.Mode(), clock.Speed()}, []any{"scaled", 2.0})
	clock.SetSpeed(1)
	clock.Pause()
	lab.Advance(26 * time.Hour)
	if _, err := lab.Pay(invoice); err == nil || !strings.Contains(err.Error(), "expired") {
		t.Errorf("got %v, want an expired invoice", err)
	}

	lastEventMs := func() float64 {
		events := lab.Timeline()
		return events[len(events)-1]["atMs"].(float64)
	}
	first := lab.Node("lnd")
	first.Kill()
	beforeMs := lastEventMs()
	clock.Step()
	expectEqual(t, "a step reached an event", lastEventMs() > beforeMs, true)
	expectEqual(t, "the leader is new", lab.WaitForLeader() != first, true)
	clock.Resume()
	expectEqual(t, "the speed", clock.Speed(), 1.0)
	expectEqual(t, "the verdict", lab.Invariants().Verdict, "pass")
}
