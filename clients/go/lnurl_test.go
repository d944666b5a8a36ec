package leaderlab

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestCustomer(t *testing.T) {
	lab := StartLightning(t, "--accept-keysend", "--lnd-flag=--keysend-hold-time=1h")
	expect := func(what string, got, want any) {
		t.Helper()
		if got != want {
			t.Errorf("%s: got %v, want %v", what, got, want)
		}
	}
	appPays := func(invoice string) map[string]any {
		body := map[string]any{"payment_request": invoice, "timeout_seconds": 60, "fee_limit_sat": 10}
		return lab.REST("/v2/router/send", body)["result"].(map[string]any)
	}
	const metadata = `[["text/plain","Tea"],["text/identifier","shop@localhost"]]`
	hash := sha256.Sum256([]byte(metadata))
	app := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		origin := "http://" + r.Host
		reply := map[string]any{"tag": "payRequest", "callback": origin + "/invoice", "metadata": metadata, "minSendable": 1000, "maxSendable": 9000}
		switch r.URL.Path {
		case "/invoice":
			body := map[string]any{"value_msat": r.FormValue("amount"), "description_hash": hash[:]}
			reply = map[string]any{"pr": lab.REST("/v1/invoices", body)["payment_request"]}
		case "/withdraw":
			reply = map[string]any{"tag": "withdrawRequest", "callback": origin + "/payout", "k1": "k", "minWithdrawable": 1000, "maxWithdrawable": 9000}
		case "/payout":
			reply = map[string]any{"status": "OK"}
			if appPays(r.FormValue("pr"))["status"] != "SUCCEEDED" {
				reply = map[string]any{"status": "ERROR", "reason": "no route"}
			}
		}
		_ = json.NewEncoder(w).Encode(reply)
	}))
	defer app.Close()
	host := app.Listener.Addr().String()

	created := lab.CreateInvoice(InvoiceOptions{AmountMsat: 1500, RoutingFeeMsat: 2500, DescriptionHash: hex.EncodeToString(hash[:])})
	expect("the description hash", created.DescriptionHash, hex.EncodeToString(hash[:]))
	expect("the routing fee", appPays(created.Invoice)["fee_msat"], "2500")

	payment, err := lab.Pay("lnd", PayOptions{Satoshis: 21, CustomRecords: CustomRecords{696969: {0, 255}}})
	expect("a keysend's error", err, nil)
	expect("a held keysend", payment.Status+" "+lab.SettleInvoice(payment.PaymentHash).State, "held settled")
	htlc := lab.REST("/v1/invoice/"+payment.PaymentHash, nil)["htlcs"].([]any)[0].(map[string]any)
	expect("its record", htlc["custom_records"].(map[string]any)["696969"], "AP8=")

	payment, err = lab.Pay("shop@"+host, PayOptions{AmountMsat: 1500, From: "alice", Wait: true})
	expect("an address's error", err, nil)
	expect("the amount paid to it", payment.Satoshis, 1.5)

	redeemed, err := lab.Redeem("lnurlw://" + host + "/withdraw")
	expect("a withdrawal's error", err, nil)
	expect("its state", redeemed.State, "settled")
	expect("its amount", redeemed.Satoshis, 9.0)
	_, err = lab.Redeem("lnurlw://"+host+"/withdraw", InvoiceOptions{Satoshis: 2, RoutingFeeSat: 11, ExpirySeconds: 600})
	var failure *PaymentError
	expect("a refusal", errors.As(err, &failure) && failure.Reason == "lnurl_refused", true)
	expectFatal(t, lab, "expected an LNURL", func() { _, _ = lab.Redeem("") })
	expectFatal(t, lab, "use pay", func() { _, _ = lab.Redeem("shop@" + host) })
}
