package leaderlab

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"
)

// LightningLab is a funded lnd node with a channel to its peer alice, and lets the test act as the other party. It stops
// when the test ends. Except for Pay and Redeem, its methods fail the test if the lab rejects a request. If
// the lab runs on real lnd and cannot do something, they skip the test instead: see CodeUnsupported.
type LightningLab struct {
	GRPCHost     string   // localhost:PORT
	RESTURL      string   // https://127.0.0.1:PORT
	CertPath     string   // The path of tls.cert.
	MacaroonPath string   // The path of admin.macaroon.
	Macaroon     string   // The admin macaroon in hex.
	Env          []string // The lab's .env as NAME=VALUE, for exec.Cmd.
	Control      string   // The URL of the control API.

	t testing.TB
}

// Payment is a payment that has reached its payee. Status is "settled", "held" or "released".
type Payment struct {
	Status, PaymentHash, Preimage, Memo, From, To string
	Satoshis                                      float64
	FeeMsat                                       int64
}

// PaymentError is a failed payment. Reason is its actual cause, such as "expired", and Code is lnd's failure reason.
type PaymentError struct {
	Message      string `json:"error"`
	Reason, Code string
}

func (e *PaymentError) Error() string { return e.Message }

// Invoice is an invoice. State is "open", "held", "released", "settled", "canceled", "expired" or "unknown".
type Invoice struct {
	Invoice, PaymentHash, Memo, DescriptionHash, Payee, State string
	Satoshis                                                  float64
}

// CollectedInvoice is a final invoice whose payment was kept released.
type CollectedInvoice struct {
	Invoice, PaymentHash, Memo, DescriptionHash, Payee, State string
	Satoshis                                                  float64
	CollectedSatoshis                                         float64 // The sum of its settled HTLCs.
}

// PayOptions are the options of Pay.
type PayOptions struct {
	From          string        `json:"from,omitempty"`          // The default is the peer that is best placed to reach the payee.
	Satoshis      int64         `json:"satoshis,omitempty"`      // Required unless the invoice, the offer or the LNURL fixes the amount.
	AmountMsat    int64         `json:"amountMsat,omitempty"`    // In place of Satoshis.
	CustomRecords CustomRecords `json:"customRecords,omitempty"` // Only for a keysend.
	Quantity      int64         `json:"quantity,omitempty"`      // Only for an offer with a quantity_max. The default is 1.
	Note          string        `json:"note,omitempty"`          // The payer's note to an offer.
	Wait          bool          `json:"wait,omitempty"`          // Pays as soon as your node serves.
	NoCollect     bool          `json:"-"`                       // Keeps the invoice released until CollectPayment. It needs lnd 0.22.
}

// CustomRecords are the TLV records of a keysend, by type.
type CustomRecords map[uint64][]byte

// MarshalJSON encodes the records as the HTTP API takes them.
func (records CustomRecords) MarshalJSON() ([]byte, error) {
	encoded := map[uint64]map[string]string{}
	for recordType, value := range records {
		encoded[recordType] = map[string]string{"hex": hex.EncodeToString(value)}
	}
	return json.Marshal(encoded)
}

// InvoiceOptions are the options of CreateInvoice and Redeem. All are optional.
type InvoiceOptions struct {
	Satoshis        int64  `json:"satoshis,omitempty"`
	AmountMsat      int64  `json:"amountMsat,omitempty"`     // In place of Satoshis.
	RoutingFeeSat   int64  `json:"routingFeeSat,omitempty"`  // What it costs to route the payment.
	RoutingFeeMsat  int64  `json:"routingFeeMsat,omitempty"` // In place of RoutingFeeSat.
	Memo            string `json:"memo,omitempty"`
	DescriptionHash string `json:"descriptionHash,omitempty"` // A SHA-256 hash in hex, in place of Memo.
	Outcome         string `json:"outcome,omitempty"`         // "settle" (the default), "hold" or "fail".
	Payee           string `json:"payee,omitempty"`
	ExpirySeconds   int64  `json:"expirySeconds,omitempty"`
}

// Block is a block of the lab's chain.
type Block struct {
	Height int
	Hash   string
}

// PeerStatus says whether a peer is running.
type PeerStatus struct {
	Name      string
	IsRunning bool
}

// Call is an RPC call that your app made. Status is "OK", a gRPC error code, or "OPEN".
type Call struct {
	ID, Responses                          int
	UnixMs, DurationMs                     int64
	Node, Method, Transport, Status, Error string
	Request, Response                      map[string]any
	IsTruncated                            bool
	Failure                                string                       // Why the call or its payment failed, or empty.
	Notice                                 *struct{ Kind, Text string } // Set for a deprecated or removed method.
}

// StartLightning starts a lab for this test. The flags are passed to `leaderlab up`.
func StartLightning(t testing.TB, flags ...string) *LightningLab {
	t.Helper()
	dir := t.TempDir()
	command := append(leaderlabCommand(), "up", "--dir="+dir, "--no-web", "--port=0", "--rpc-port=0", "--rest-port=0", "--bitcoind-port=0")
	server := &Copy{Name: "leaderlab up"}
	server.process = startProcess(t, exec.Command(command[0], append(command[1:], flags...)...), server.record)
	t.Cleanup(server.Terminate)
	var content []byte
	// Real nodes take over a minute on a busy machine. A start that fails ends the wait at once.
	waitUntil(5*time.Minute, func() bool {
		content, _ = os.ReadFile(filepath.Join(dir, ".env"))
		return len(content) > 0 || server.process.finished.Load()
	})
	if server.process.finished.Load() && server.process.exitCode == unsupportedExitCode {
		skipUnsupported(t, server.lastLines())
	}
	if len(content) == 0 {
		t.Fatalf("leaderlab up did not start. Is leaderlab on PATH, or installed for this directory?\n%s", server.lastLines())
	}
	lab, env := &LightningLab{t: t}, map[string]string{}
	for line := range strings.SplitSeq(string(content), "\n") {
		if name, value, found := strings.Cut(line, "="); found {
			env[name] = unquoteEnv(value)
			lab.Env = append(lab.Env, name+"="+env[name])
		}
	}
	lab.GRPCHost, lab.RESTURL, lab.Control = env["LND_GRPC_HOST"], env["LND_REST_URL"], strings.TrimRight(env["LEADERLAB_API"], "/")
	lab.CertPath, lab.MacaroonPath, lab.Macaroon = env["LND_CERT_PATH"], env["LND_MACAROON_PATH"], env["LND_MACAROON_HEX"]
	return lab
}

var envEscapes = strings.NewReplacer(`\\`, `\`, `\"`, `"`, `\$`, `$`, "\\`", "`")

// unquoteEnv reads a value of the lab's .env as a shell does.
func unquoteEnv(value string) string {
	if len(value) < 2 || (value[0] != '"' && value[0] != '\'') {
		return value
	}
	if value[0] == '"' {
		return envEscapes.Replace(value[1 : len(value)-1])
	}
	return value[1 : len(value)-1]
}

// Pay pays as your app's customer, and returns when the payment is settled or held. The target is an invoice, an offer,
// an LNURL or a Lightning address, or for a keysend a node's name or public key. The error is a *PaymentError.
func (lab *LightningLab) Pay(target string, options ...PayOptions) (payment Payment, err error) {
	lab.t.Helper()
	body := struct {
		Invoice string `json:"invoice"`
		Collect bool   `json:"collect"`
		PayOptions
	}{Invoice: target}
	if len(options) > 0 {
		body.PayOptions = options[0]
	}
	body.Collect = !body.NoCollect
	failure := lab.try("invoices/pay", body, &payment)
	if failure != nil && failure.Reason == "lnurl_unsupported" {
		return lab.payLnurl(target, body.PayOptions)
	}
	if failure != nil {
		return payment, failure
	}
	return payment, nil
}

// CollectPayment ends a payment that was kept released. The payee collects "all" of it, a "part" or "none".
func (lab *LightningLab) CollectPayment(invoice, outcome string) CollectedInvoice {
	lab.t.Helper()
	return request[CollectedInvoice](lab, "invoices/collect", map[string]string{"invoice": invoice, "outcome": outcome})
}

// CreateInvoice creates an invoice for your app to pay.
func (lab *LightningLab) CreateInvoice(options InvoiceOptions) Invoice {
	lab.t.Helper()
	return request[Invoice](lab, "invoices", options)
}

// LookupInvoice decodes an invoice, and asks its payee for its state.
func (lab *LightningLab) LookupInvoice(invoice string) Invoice {
	return lab.onInvoice("lookup", invoice)
}

// SettleInvoice settles an invoice with the outcome "hold", once its payment has arrived.
func (lab *LightningLab) SettleInvoice(invoice string) Invoice {
	return lab.onInvoice("settle", invoice)
}

// CancelInvoice cancels an open or held invoice.
func (lab *LightningLab) CancelInvoice(invoice string) Invoice {
	return lab.onInvoice("cancel", invoice)
}

// ExpireInvoice makes an open invoice expire now, without moving any clock.
func (lab *LightningLab) ExpireInvoice(invoice string) Invoice {
	return lab.onInvoice("expire", invoice)
}

// FailNextPayment makes the next payment fail, whichever node sends it. The reason is "no_route", "timeout" and so on.
// It returns lnd's code for that reason. With "stuck", the payment stays in flight until SettleInvoice or CancelInvoice.
func (lab *LightningLab) FailNextPayment(reason string) string {
	return request[struct{ Code string }](lab, "payments/fail-next", map[string]any{"reason": reason}).Code
}

// StopPeer takes a peer offline.
func (lab *LightningLab) StopPeer(name string) PeerStatus {
	return request[PeerStatus](lab, "peers/"+url.PathEscape(name)+"/stop", struct{}{})
}

// StartPeer starts a stopped peer.
func (lab *LightningLab) StartPeer(name string) PeerStatus {
	return request[PeerStatus](lab, "peers/"+url.PathEscape(name)+"/start", struct{}{})
}

// Calls returns your app's latest calls to a method such as "AddInvoice", oldest first. An empty method selects all.
func (lab *LightningLab) Calls(method string) []Call {
	query := url.Values{"limit": {strconv.Itoa(maxCalls)}}
	if method != "" {
		query.Set("method", method)
	}
	return request[[]Call](lab, "calls?"+query.Encode(), nil)
}

// MissedEvent is a change that your app must act on, and that no stream, lookup or list has sent to it.
type MissedEvent struct {
	Kind           string // "invoice", "payment" or "deposit".
	State          string // "held", "settled", "canceled", "failed" or "confirmed".
	PaymentHash    string // For a deposit, its transaction ID.
	UnixMs         int64
	Message, Cause string
}

// MissedEvents returns the changes that were never sent to your app, once it has had time to catch up.
func (lab *LightningLab) MissedEvents() []MissedEvent {
	lab.t.Helper()
	return request[[]MissedEvent](lab, "missed-events", nil)
}

// AssertNoMissedEvents waits for your app to catch up, like `status --strict`, and logs what was judged. It fails the
// test if your app missed a change, or if there was none to judge.
func (lab *LightningLab) AssertNoMissedEvents() {
	lab.t.Helper()
	verdict := request[struct{ Status, Message string }](lab, "missed-events/verdict", nil)
	if verdict.Status != "pass" {
		lab.t.Fatalf("leaderlab: %s", verdict.Message)
	}
	lab.t.Logf("leaderlab: %s", verdict.Message)
}

// maxCalls is the most calls that the lab returns.
const maxCalls = 1000

// REST calls your node's REST API as the app would: GET, or POST if body is not nil. For a stream, it returns the last
// message.
func (lab *LightningLab) REST(path string, body any) (reply map[string]any) {
	lab.t.Helper()
	cert, _ := os.ReadFile(lab.CertPath)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(cert)
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true}
	content, ok := lab.send(&http.Client{Transport: transport, Timeout: 2 * time.Minute}, getOrPost(body), lab.RESTURL+path, body)
	lines := bytes.Split(bytes.TrimSpace(content), []byte("\n"))
	if !ok || json.Unmarshal(lines[len(lines)-1], &reply) != nil {
		lab.t.Fatalf("leaderlab: %s: %s", path, content)
	}
	return reply
}

func (lab *LightningLab) onInvoice(action, invoice string) Invoice {
	return request[Invoice](lab, "invoices/"+action, map[string]any{"invoice": invoice})
}

func request[Reply any](lab *LightningLab, path string, body any) (reply Reply) {
	lab.t.Helper()
	if failure := lab.try(path, body, &reply); failure != nil {
		lab.t.Fatalf("leaderlab: %s: %v", path, failure)
	}
	return reply
}

// try sends a request to the control API. It returns a failed payment, and fails the test on any other error.
func (lab *LightningLab) try(path string, body, reply any) (failure *PaymentError) {
	lab.t.Helper()
	content, ok := lab.send(httpClient, getOrPost(body), lab.Control+"/api/"+path, body)
	if !ok {
		reply = &failure
	}
	if json.Unmarshal(content, reply) != nil || (failure != nil && failure.Reason == "") {
		lab.t.Fatalf("leaderlab: %s: %s", path, content)
	}
	return failure
}

func getOrPost(body any) string {
	if body == nil {
		return http.MethodGet
	}
	return http.MethodPost
}

func (lab *LightningLab) send(client *http.Client, method, address string, body any) (content []byte, ok bool) {
	lab.t.Helper()
	check := func(err error) {
		if err != nil {
			lab.t.Fatalf("leaderlab: %v", err)
		}
	}
	var data []byte
	var err error
	if body != nil {
		data, err = json.Marshal(body)
		check(err)
	}
	outgoing, err := http.NewRequest(method, address, bytes.NewReader(data))
	check(err)
	outgoing.Header = http.Header{"Content-Type": {"application/json"}, "Grpc-Metadata-Macaroon": {lab.Macaroon}}
	response, err := client.Do(outgoing)
	check(err)
	defer response.Body.Close()
	content, err = io.ReadAll(io.LimitReader(response.Body, maxResponseBytes))
	check(err)
	if response.StatusCode == http.StatusConflict {
		skipIfRefused(lab.t, content)
	}
	return content, response.StatusCode == http.StatusOK || response.StatusCode == http.StatusCreated
}
