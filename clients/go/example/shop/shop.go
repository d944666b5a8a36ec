// Package shop is a small shop, which sells for Lightning payments through lnd's REST API.
package shop

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"
)

// Shop remembers the invoices that it has created.
type Shop struct {
	url, macaroon string
	client        *http.Client

	mu            sync.Mutex
	paymentHashes [][]byte
}

// New returns a shop for the node at this URL, with its certificate in PEM format and a macaroon in hex.
func New(url, cert, macaroon string) *Shop {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(cert))
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}
	return &Shop{url: url, macaroon: macaroon, client: &http.Client{Transport: transport, Timeout: 10 * time.Second}}
}

// Checkout returns an invoice that is valid for an hour.
func (s *Shop) Checkout(satoshis int64) (string, error) {
	var invoice struct {
		Hash    []byte `json:"r_hash"`
		Request string `json:"payment_request"`
	}
	if err := s.call("POST", "/v1/invoices", fmt.Sprintf(`{"value": %d, "expiry": 3600}`, satoshis), &invoice); err != nil {
		return "", err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.paymentHashes = append(s.paymentHashes, invoice.Hash)
	return invoice.Request, nil
}

// RevenueMsat returns what the node has collected for the shop's invoices.
func (s *Shop) RevenueMsat() (total int64, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, hash := range s.paymentHashes {
		var invoice struct {
			HTLCs []struct {
				State      string
				AmountMsat int64 `json:"amt_msat,string"`
			}
		}
		if err := s.call("GET", fmt.Sprintf("/v1/invoice/%x", hash), "", &invoice); err != nil {
			return 0, err
		}
		for _, htlc := range invoice.HTLCs {
			if htlc.State == "SETTLED" {
				total += htlc.AmountMsat
			}
		}
	}
	return total, nil
}

func (s *Shop) call(method, path, body string, reply any) error {
	request, err := http.NewRequest(method, s.url+path, strings.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Grpc-Metadata-macaroon", s.macaroon)
	response, err := s.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", path, response.Status)
	}
	return json.NewDecoder(response.Body).Decode(reply)
}
