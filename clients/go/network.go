package leaderlab

import (
	"net/http"
	"net/url"
)

// NodeOptions are the settings of one node or peer, as in NodeOptions{Alias: new("Shop")}. A nil field stays as it is,
// and an empty one is reset.
type NodeOptions struct {
	Alias      *string  `json:"alias,omitzero"`
	LndVersion *string  `json:"version,omitzero"` // Such as "0.19".
	LndFlags   []string `json:"flags,omitzero"`   // They follow the flags that the lab gives to every node.
}

// AddPeer starts a new peer with 1 BTC and no channel.
func (lab *LightningLab) AddPeer(name string, options ...NodeOptions) LabNode {
	lab.t.Helper()
	return lab.requestNode(http.MethodPost, "peers", struct {
		Name string `json:"name"`
		NodeOptions
	}{name, firstOrZero(options)})
}

// SetNode restarts a node or peer with other settings.
func (lab *LightningLab) SetNode(name string, options NodeOptions) LabNode {
	lab.t.Helper()
	return lab.requestNode(http.MethodPatch, "nodes/"+url.PathEscape(name), options)
}

// RemovePeerOptions are the options of RemovePeer.
type RemovePeerOptions struct {
	Force bool `json:"force"` // Force closes its channels.
}

// RemovePeer closes a peer's channels, removes it, and returns those channels.
func (lab *LightningLab) RemovePeer(name string, options ...RemovePeerOptions) []ClosedChannel {
	lab.t.Helper()
	type reply struct{ ClosedChannels []ClosedChannel }
	return requestWith[reply](lab, http.MethodDelete, "peers/"+url.PathEscape(name), firstOrZero(options)).ClosedChannels
}

// PeerStatus says whether a peer is running.
type PeerStatus struct {
	Name      string
	IsRunning bool
}

// StopPeer takes a peer offline.
func (lab *LightningLab) StopPeer(name string) PeerStatus {
	lab.t.Helper()
	return request[PeerStatus](lab, "peers/"+url.PathEscape(name)+"/stop", struct{}{})
}

// StartPeer starts a stopped peer.
func (lab *LightningLab) StartPeer(name string) PeerStatus {
	lab.t.Helper()
	return request[PeerStatus](lab, "peers/"+url.PathEscape(name)+"/start", struct{}{})
}

// Channel is a channel that From has opened, with its amounts in satoshis. Status is "pending", "open" or "closing".
type Channel struct {
	ChannelPoint, Status, From, To   string
	Capacity                         int64
	FromBalance, ToBalance, InFlight float64
}

// ChannelOptions are the options of OpenChannel.
type ChannelOptions struct {
	Pushed      int64  `json:"pushed"`               // The satoshis that start on the other side.
	Private     bool   `json:"private"`              // Keeps the channel unannounced.
	BaseFeeMsat *int64 `json:"baseFeeMsat,omitzero"` // What the funder charges to forward a payment. The default is 1000.
	FeeRatePPM  *int64 `json:"feeRatePpm,omitzero"`  // What it charges on top, in millionths of the amount. The default is 1.
	Unconfirmed bool   `json:"-"`                    // Leaves the channel pending until someone mines.
}

// OpenChannel funds from, opens a channel, mines the blocks that confirm it, and returns its channel point.
func (lab *LightningLab) OpenChannel(from, to string, capacity int64, options ...ChannelOptions) string {
	lab.t.Helper()
	terms := firstOrZero(options)
	return request[Channel](lab, "channels", struct {
		From      string `json:"from"`
		To        string `json:"to"`
		Capacity  int64  `json:"capacity"`
		Confirmed bool   `json:"confirmed"`
		ChannelOptions
	}{from, to, capacity, !terms.Unconfirmed, terms}).ChannelPoint
}

// CloseOptions are the options of CloseChannel.
type CloseOptions struct {
	Force       bool   `json:"force"`
	By          string `json:"by,omitzero"` // The side that closes. The default is the funder, if it is online.
	Unconfirmed bool   `json:"-"`           // Mines nothing to confirm the close.
}

// ClosedChannel is a channel that the lab has closed.
type ClosedChannel struct {
	ChannelPoint, ClosingTxid string
	IsForced                  bool
}

// CloseChannel closes a channel, and mines the blocks that confirm that. Status lists the channel points.
func (lab *LightningLab) CloseChannel(channelPoint string, options ...CloseOptions) ClosedChannel {
	lab.t.Helper()
	terms := firstOrZero(options)
	return requestWith[ClosedChannel](lab, http.MethodDelete, "channels/"+url.PathEscape(channelPoint), struct {
		Confirmed bool `json:"confirmed"`
		CloseOptions
	}{!terms.Unconfirmed, terms})
}
