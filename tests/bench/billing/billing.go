// Marks each order for the commit before it bills it. The argument is session.timeout.ms.
package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/Shopify/sarama"
)

type billing struct{ report *os.File }

func (billing) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (billing) Cleanup(sarama.ConsumerGroupSession) error { return nil }
func (b billing) ConsumeClaim(s sarama.ConsumerGroupSession, c sarama.ConsumerGroupClaim) error {
	for order := range c.Messages() {
		s.MarkMessage(order, "")
		time.Sleep(130 * time.Millisecond)
		fmt.Fprintf(b.report, "processed billing orders %d %d\n", order.Partition, order.Offset)
		fmt.Println("billed", order.Offset, "at", time.Now().UnixNano())
	}
	return nil
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	config := sarama.NewConfig()
	config.Version = sarama.V2_1_0_0
	config.Net.ReadTimeout = 2 * time.Minute // JoinGroup waits for the old member.
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Offsets.Retention = time.Hour // Kafka 4 rejects OffsetCommit 1.
	config.Consumer.Group.Session.Timeout = must(time.ParseDuration(os.Args[1] + "ms"))
	servers := strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	group := must(sarama.NewConsumerGroup(servers, "billing", config))
	report := must(os.OpenFile(os.Getenv("ASSIZE_REPORT"), os.O_APPEND|os.O_WRONLY, 0))
	for {
		fmt.Println(group.Consume(context.Background(), []string{"orders"}, billing{report}))
		time.Sleep(time.Second)
	}
}
