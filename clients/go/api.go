package leaderlab

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"io"
	"net/http"
	"time"
)

// request calls the control API with GET, or with POST if body is not nil. It fails the test on any error.
func request[Reply any](lab *LightningLab, path string, body any) Reply {
	lab.t.Helper()
	return requestWith[Reply](lab, getOrPost(body), path, body)
}

func requestWith[Reply any](lab *LightningLab, method, path string, body any) (reply Reply) {
	lab.t.Helper()
	if failure := lab.try(method, path, body, &reply); failure != nil {
		lab.t.Fatalf("leaderlab: %s: %v", path, failure)
	}
	return reply
}

// try sends a request to the control API. It returns a failed payment, and fails the test on any other error.
func (lab *LightningLab) try(method, path string, body, reply any) (failure *PaymentError) {
	lab.t.Helper()
	content, status := lab.sendToAPI(method, path, body)
	if status >= 300 {
		reply = &failure
	}
	if json.Unmarshal(content, reply) != nil {
		lab.t.Fatalf("leaderlab: %s: %s", path, content)
	}
	if failure != nil && failure.Reason == "" {
		lab.t.Fatalf("leaderlab: %s", failure.Message)
	}
	return failure
}

func (lab *LightningLab) sendToAPI(method, path string, body any) (content []byte, status int) {
	lab.t.Helper()
	content, status = lab.send(httpClient, method, lab.Control+"/api/"+path, http.Header{}, body)
	if status == http.StatusConflict {
		skipIfRefused(lab.t, content)
	}
	return content, status
}

// callREST calls a node's REST API, and returns the last message.
func (lab *LightningLab) callREST(node Connection, path string, body any) (reply map[string]any) {
	lab.t.Helper()
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(node.Cert))
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true}
	client, header := &http.Client{Transport: transport, Timeout: 2 * time.Minute}, http.Header{"Grpc-Metadata-Macaroon": {node.Macaroon}}
	content, status := lab.send(client, getOrPost(body), node.RESTURL+path, header, body)
	lines := bytes.Split(bytes.TrimSpace(content), []byte("\n"))
	if status >= 300 || json.Unmarshal(lines[len(lines)-1], &reply) != nil {
		lab.t.Fatalf("leaderlab: %s: %s", path, content)
	}
	return reply
}

func getOrPost(body any) string {
	if body == nil {
		return http.MethodGet
	}
	return http.MethodPost
}

func (lab *LightningLab) send(client *http.Client, method, address string, header http.Header, body any) (content []byte, status int) {
	lab.t.Helper()
	check := func(err error) {
		lab.t.Helper()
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
	outgoing.Header = header
	outgoing.Header.Set("Content-Type", "application/json")
	response, err := client.Do(outgoing)
	check(err)
	defer response.Body.Close()
	content, err = io.ReadAll(io.LimitReader(response.Body, maxResponseBytes))
	check(err)
	return content, response.StatusCode
}

// firstOrZero returns the options that a method was given, if any.
func firstOrZero[Options any](options []Options) (first Options) {
	if len(options) > 0 {
		return options[0]
	}
	return first
}
