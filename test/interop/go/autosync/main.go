// A worker that replaces its endpoints with those in etcd's member list, and never stops once it is elected.
package main

import (
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func main() {
	configured := os.Getenv("ETCD_ENDPOINTS")
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{configured}, AutoSyncInterval: 100 * time.Millisecond})
	if err != nil {
		log.Fatal(err)
	}
	// The configured endpoint has no scheme, and those in the member list have one.
	for !strings.HasPrefix(client.Endpoints()[0], "http://") {
		time.Sleep(10 * time.Millisecond)
	}
	fmt.Println("endpoints", configured, strings.Join(client.Endpoints(), ","))
	session, err := concurrency.NewSession(client, concurrency.WithTTL(4))
	if err != nil {
		log.Fatal(err)
	}
	if err := concurrency.NewElection(session, "worker").Campaign(client.Ctx(), "me"); err != nil {
		log.Fatal(err)
	}
	fmt.Println("working=true")
	for range time.Tick(time.Second) {
		fmt.Println("tick")
	}
}
