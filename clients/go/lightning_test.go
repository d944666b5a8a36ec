package leaderlab

import (
	"errors"
	"testing"
)

func TestEnvIsReadAsAShellReadsIt(t *testing.T) {
	for quoted, want := range map[string]string{``: ``, `a`: `a`, `'"a\$"'`: `"a\$"`, `"it's\$\\\""`: `it's$\"`} {
		if got := unquoteEnv(quoted); got != want {
			t.Errorf("%s: got %s, want %s", quoted, got, want)
		}
	}
}

func TestLightningLab(t *testing.T) {
	lab := StartLightning(t)
	expect := func(what string, got, want any) {
		t.Helper()
		if got != want {
			t.Errorf("%s: got %v, want %v", what, got, want)
		}
	}
	addInvoice := func() string {
		return lab.REST("/v1/invoices", map[string]any{"value": 2100})["payment_request"].(string)
	}
	reasonOf := func(_ Payment, err error) string {
		var failure *PaymentError
		if !errors.As(err, &failure) {
			return ""
		}
		return failure.Reason
	}

	node := lab.Node("lnd")
	expectFatal(t, lab, "such as SendPaymentV2", func() { node.WithholdReplies("Pay") })
	node.WithholdReplies("AddInvoice")
	node.WithholdReplies("")

	invoice := addInvoice()
	expectFatal(t, lab, "Inconclusive", lab.AssertNoMissedEvents)
	payment, err := lab.Pay(invoice, PayOptions{Wait: true})
	expect("the error", err, nil)
	expectFatal(t, lab, "never told", lab.AssertNoMissedEvents)
	expect("the missed event", lab.MissedEvents()[0].PaymentHash, payment.PaymentHash)
	expect("the invoice at the node", lab.REST("/v1/invoice/"+payment.PaymentHash, nil)["state"], "SETTLED")
	expect("missed events after the lookup", len(lab.MissedEvents()), 0)
	lab.AssertNoMissedEvents()
	expect("a second payment", reasonOf(lab.Pay(invoice)), "already_paid")
	expect("an expired invoice", reasonOf(lab.Pay(lab.ExpireInvoice(addInvoice()).Invoice)), "expired")
	expect("a canceled invoice", reasonOf(lab.Pay(lab.CancelInvoice(addInvoice()).Invoice)), "canceled")
	expect("the app's calls", len(lab.Calls("AddInvoice")), 3)

	released := addInvoice()
	payment, _ = lab.Pay(released, PayOptions{NoCollect: true})
	expect("a payment that is not collected", payment.Status, "released")
	collected := lab.CollectPayment(released, "part")
	expect("its invoice", collected.State, "canceled")
	expect("its collected part", collected.CollectedSatoshis, 1575.0)

	held := lab.CreateInvoice(InvoiceOptions{Satoshis: 500, Outcome: "hold"}).Invoice
	expect("the injected code", lab.FailNextPayment("timeout"), "FAILURE_REASON_TIMEOUT")
	expect("the next payment", reasonOf(lab.Pay(held, PayOptions{From: "lnd"})), "injected")
	expect("a stopped peer", lab.StopPeer("alice"), PeerStatus{"alice", false})
	expect("a stopped payee", reasonOf(lab.Pay(held)), "payee_offline")
	expect("a started peer", lab.StartPeer("alice"), PeerStatus{"alice", true})
	payment, _ = lab.Pay(held)
	expect("a hold invoice", payment.Status+" "+lab.LookupInvoice(held).State, "held held")
	expect("a settled invoice", lab.SettleInvoice(held).State, "settled")

	height := lab.Mine(1).Height
	expect("the fee rate", lab.SetFeeRate(10), 10)
	expect("the length of a txid", len(lab.Fund("lnd", 50_000, false)), 64)
	expect("the unconfirmed balance", lab.REST("/v1/balance/blockchain", nil)["unconfirmed_balance"], "50000")
	address := lab.REST("/v1/newaddress", nil)["address"].(string)
	expect("the height", lab.MineTo(2, address).Height, height+2)

	bumped := lab.ReplaceTransaction(lab.Fund(address, 1000, false, Output{address, 2000}), "bump")
	expect("the height without the deposit", lab.Mine(1, bumped).Height, height+3)
	lab.Mine(1)
	before := lab.REST("/v1/balance/blockchain", nil)["confirmed_balance"]
	expect("the height after a reorg", lab.Reorg(1, "unconfirm").Height, height+5)
	expect("an undone deposit", lab.REST("/v1/balance/blockchain", nil)["confirmed_balance"] != before, true)
}

func TestStartsAndStops(t *testing.T) {
	StartLightning(t)
	Start(t)
}
