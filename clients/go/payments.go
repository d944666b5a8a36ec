package leaderlab

import (
	"encoding/hex"
	"encoding/json"
	"net/http"
)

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

// Pay pays as your app's customer, and returns when the payment is settled or held. The target is an invoice, an offer,
// an LNURL or a Lightning address, or for a keysend a node's name or public key. The error is a *PaymentError.
func (lab *LightningLab) Pay(target string, options ...PayOptions) (payment Payment, err error) {
	lab.t.Helper()
	body := struct {
		Invoice string `json:"invoice"`
		Collect bool   `json:"collect"`
		PayOptions
	}{Invoice: target, PayOptions: firstOrZero(options)}
	body.Collect = !body.NoCollect
	failure := lab.try(http.MethodPost, "invoices/pay", body, &payment)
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

func (lab *LightningLab) onInvoice(action, invoice string) Invoice {
	lab.t.Helper()
	return request[Invoice](lab, "invoices/"+action, map[string]any{"invoice": invoice})
}
