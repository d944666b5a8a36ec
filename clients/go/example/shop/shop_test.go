package shop

import (
	"errors"
	"fmt"
	"testing"
	"time"

	leaderlab "github.com/leaderlab/leaderlab/clients/go"
)

func TestAPaidOrderIsBooked(t *testing.T) {
	lab := leaderlab.StartLightning(t)
	shop := New(lab.RESTURL, lab.Cert, lab.Macaroon)
	invoice, err := shop.Checkout(2100)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := lab.Pay(invoice); err != nil {
		t.Fatal(err)
	}
	if got, err := shop.RevenueMsat(); got != 2_100_000 {
		t.Errorf("booked %d msat (%v), want 2100000", got, err)
	}
}

func TestANewCustomerPaysTooLate(t *testing.T) {
	lab := leaderlab.StartLightning(t)
	lab.AddPeer("bob")
	lab.OpenChannel("bob", "lnd", 500_000)
	invoice, _ := New(lab.RESTURL, lab.Cert, lab.Macaroon).Checkout(2100)
	lab.Time().Pause()
	lab.Advance(2 * time.Hour)
	_, err := lab.Pay(invoice, leaderlab.PayOptions{From: "bob"})
	if failure, ok := errors.AsType[*leaderlab.PaymentError](err); !ok || failure.Reason != "expired" {
		t.Errorf("got %v, want an expired invoice", err)
	}
}

func TestTheShopSurvivesFaults(t *testing.T) {
	lab := leaderlab.StartLightning(t)
	shop := New(lab.RESTURL, lab.Cert, lab.Macaroon)
	lab.Sweep(leaderlab.SweepOptions{
		Run: func(lab *leaderlab.LightningLab) error {
			invoice, err := shop.Checkout(21)
			if err == nil {
				_, err = lab.Pay(invoice)
			}
			return err
		},
		Check: func(_ *leaderlab.LightningLab, gain leaderlab.SweepGain) error {
			got, err := shop.RevenueMsat()
			if err == nil && got != gain.GainedMsat {
				err = fmt.Errorf("booked %d msat, want %d", got, gain.GainedMsat)
			}
			return err
		},
	})
}
