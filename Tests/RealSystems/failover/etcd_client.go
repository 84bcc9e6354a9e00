// Lets drivers.py use etcd's own client, which exists only in Go.
//
// Usage: etcd-client TIMEOUT ENDPOINT...
//
// The first line of output names the client's version and keepalive. Each line of input is a request, `ID put KEY` or
// `ID get linearizable|serializable`, and runs concurrently. Its reply is `ID ok KEY` or `ID error TEXT`.
// A get returns the lowest key.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/version"
	"google.golang.org/grpc"
)

func request(ctx context.Context, client *clientv3.Client, verb, argument string) (string, error) {
	if verb == "put" {
		_, err := client.Put(ctx, argument, "")
		return argument, err
	}
	options := []clientv3.OpOption{clientv3.WithFromKey(), clientv3.WithLimit(1)}
	if argument == "serializable" {
		options = append(options, clientv3.WithSerializable())
	}
	response, err := client.Get(ctx, "0", options...)
	if err != nil || len(response.Kvs) == 0 {
		return "", err
	}
	return string(response.Kvs[0].Key), nil
}

func main() {
	timeout, err := time.ParseDuration(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	// These are the values of Kubernetes' API server, in storagebackend/factory/etcd3.go.
	config := clientv3.Config{
		Endpoints: os.Args[2:], DialKeepAliveTime: 30 * time.Second, DialKeepAliveTimeout: 10 * time.Second,
	}
	client, err := clientv3.New(config)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("clientv3 %s with grpc-go %s; a keepalive of %v and %v\n", version.Version, grpc.Version,
		config.DialKeepAliveTime, config.DialKeepAliveTimeout)
	for {
		var id, verb, argument string
		if _, err := fmt.Scanln(&id, &verb, &argument); err != nil {
			return
		}
		go func() {
			ctx, cancel := context.WithTimeout(context.Background(), timeout)
			defer cancel()
			if key, err := request(ctx, client, verb, argument); err != nil {
				fmt.Printf("%s error %q\n", id, err)
			} else {
				fmt.Println(id, "ok", key)
			}
		}()
	}
}
