package leaderlab

import (
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// commandTimeout is longer than two requests to the app and a payment that waits for a failover.
const commandTimeout = 4 * time.Minute

// Redeem redeems an LNURL-withdraw, by default for its maximum, and returns the invoice once your app has paid it. The
// error is a *PaymentError: your app has refused, broken the protocol or not paid.
func (lab *LightningLab) Redeem(lnurl string, options ...InvoiceOptions) (Invoice, error) {
	lab.t.Helper()
	terms := firstOrZero(options)
	flags := map[string]string{
		"routing-fee":      lab.formatAmount(terms.RoutingFeeSat, terms.RoutingFeeMsat),
		"memo":             terms.Memo,
		"description-hash": terms.DescriptionHash,
		"outcome":          terms.Outcome,
		"payee":            terms.Payee,
	}
	if terms.ExpirySeconds != 0 {
		flags["expiry"] = fmt.Sprintf("%ds", terms.ExpirySeconds)
	}
	// Without this flag, the command would only create an invoice, so it is passed even if it is empty.
	words := []string{"create-invoice", "--redeem=" + lnurl}
	return runCommand[Invoice](lab, words, flags, lab.formatAmount(terms.Satoshis, terms.AmountMsat))
}

func (lab *LightningLab) payLnurl(lnurl string, options PayOptions) (Payment, error) {
	lab.t.Helper()
	words := []string{"pay"}
	if options.Wait {
		words = append(words, "--wait")
	}
	if options.NoCollect {
		words = append(words, "--no-collect")
	}
	amount := lab.formatAmount(options.Satoshis, options.AmountMsat)
	return runCommand[Payment](lab, words, map[string]string{"from": options.From}, lnurl, amount)
}

// formatAmount returns an amount as a command takes it, or "" if there is none.
func (lab *LightningLab) formatAmount(satoshis, msat int64) string {
	lab.t.Helper()
	switch {
	case satoshis != 0 && msat != 0:
		lab.t.Fatalf("leaderlab: pass an amount either in satoshis or in millisatoshis, not both")
	case satoshis != 0:
		return fmt.Sprint(satoshis)
	case msat != 0:
		return fmt.Sprintf("%dmsat", msat)
	}
	return ""
}

// runCommand runs a command on the lab, because the lab's API never contacts an LNURL. It leaves out empty flags and
// arguments. It returns a failed payment, and fails the test on any other error.
func runCommand[Reply any](lab *LightningLab, words []string, flags map[string]string, args ...string) (reply Reply, err error) {
	lab.t.Helper()
	command := append(append(leaderlabCommand(), words...), "--api="+lab.Control, "--json")
	for name, value := range flags {
		if value != "" {
			command = append(command, "--"+name+"="+value)
		}
	}
	command = append(append(command, "--"), slices.DeleteFunc(args, func(arg string) bool { return arg == "" })...)
	ctx, cancel := context.WithTimeout(context.Background(), commandTimeout)
	defer cancel()
	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.Stderr, cmd.WaitDelay = &stderr, time.Second
	output, err := cmd.Output()
	if err != nil {
		skipIfRefused(lab.t, output)
	}
	var failure PaymentError
	if err != nil && json.Unmarshal(output, &failure) == nil && failure.Reason != "" {
		return reply, &failure
	}
	if err != nil || json.Unmarshal(output, &reply) != nil {
		lab.t.Fatalf("leaderlab %s: %v: %s%s", words[0], err, output, stderr.String())
	}
	return reply, nil
}
