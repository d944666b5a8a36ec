package leaderlab

import "testing"

func TestAnOfferIsPaid(t *testing.T) {
	lab := StartLightning(t, "--lnd-flag=--db.use-native-sql", "--lnd-flag=--protocol.bolt12-offers")
	terms := map[string]any{"description": "tea", "amount_msat": 2000, "quantity_max": 5, "public_node_id": true}
	offer := lab.REST("/v2/invoices/createoffer", terms)["offer"].(string)
	payment, err := lab.Pay(offer, PayOptions{Quantity: 3, Note: "No sugar"})
	if err != nil {
		t.Fatal(err)
	}
	invoice := lab.REST("/v1/invoice/"+payment.PaymentHash, nil)
	paid, note := invoice["amt_paid_sat"], invoice["bolt12_detail"].(map[string]any)["payer_note"]
	if paid != "6" || note != "No sugar" {
		t.Errorf("got %v sat with the note %q, want 6 sat with \"No sugar\"", paid, note)
	}
}
