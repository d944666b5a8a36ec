// A worker with the usual mistake: once elected it works forever, even after its session has ended.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func main() {
	client, err := clientv3.New(clientv3.Config{Endpoints: strings.Split(os.Getenv("ETCD_ENDPOINTS"), ",")})
	if err != nil {
		log.Fatal(err)
	}
	session, err := concurrency.NewSession(client, concurrency.WithTTL(3))
	if err != nil {
		log.Fatal(err)
	}
	if err := concurrency.NewElection(session, "worker").Campaign(context.Background(), "me"); err != nil {
		log.Fatal(err)
	}
	fmt.Println("working=true")
	select {}
}
