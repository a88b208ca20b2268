// Writes 20 orders and reads them, with the settings in the folder that is its argument.
// Sarama 1.22 has SASL PLAIN; for SCRAM it needs another library.
package main

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/Shopify/sarama"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	settings := map[string]string{}
	file := must(os.ReadFile(os.Args[1] + "/librdkafka.properties"))
	for _, line := range strings.Split(string(file), "\n") {
		key, value, _ := strings.Cut(line, "=")
		settings[key] = value
	}
	sarama.Logger = log.Default()
	c := sarama.NewConfig()
	c.Version = sarama.V2_1_0_0
	c.Producer.RequiredAcks = sarama.WaitForAll
	c.Producer.Return.Successes = true
	c.Producer.Retry.Max = 200
	c.Metadata.Retry.Backoff = 50 * time.Millisecond
	c.Consumer.Retry.Backoff = 100 * time.Millisecond
	c.Net.TLS.Enable = true
	c.Net.TLS.Config = &tls.Config{RootCAs: x509.NewCertPool()}
	c.Net.TLS.Config.RootCAs.AppendCertsFromPEM(must(os.ReadFile(settings["ssl.ca.location"])))
	if key := settings["ssl.key.location"]; key != "" {
		pair := must(tls.LoadX509KeyPair(settings["ssl.certificate.location"], key))
		c.Net.TLS.Config.Certificates = []tls.Certificate{pair}
	}
	c.Net.SASL.User, c.Net.SASL.Password = settings["sasl.username"], settings["sasl.password"]
	c.Net.SASL.Enable = c.Net.SASL.User != ""
	servers := strings.Split(settings["bootstrap.servers"], ",")

	producer := must(sarama.NewSyncProducer(servers, c))
	for number := 0; number < 20; number++ {
		value := sarama.StringEncoder(fmt.Sprint("order ", number))
		_, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: "orders", Value: value})
		must(0, err)
	}
	consumer := must(sarama.NewConsumer(servers, c))
	orders := must(consumer.ConsumePartition("orders", 0, sarama.OffsetOldest)).Messages()
	seen := map[string]bool{}
	for len(seen) < 20 {
		seen[string((<-orders).Value)] = true
	}
	fmt.Println("read 20 orders")
}
