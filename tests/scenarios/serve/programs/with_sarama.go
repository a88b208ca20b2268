// An introduction to Kafka with Sarama, which has no transactions in version 1.22.
package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/Shopify/sarama"
)

var servers = strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")

func config() *sarama.Config {
	c := sarama.NewConfig()
	c.Version = sarama.V2_1_0_0
	c.Metadata.Retry.Max = 100
	c.Producer.RequiredAcks = sarama.WaitForAll
	c.Producer.Return.Successes = true
	c.Producer.Partitioner = sarama.NewRoundRobinPartitioner
	c.Consumer.Offsets.Initial = sarama.OffsetOldest
	c.Consumer.Offsets.Retention = time.Hour // Otherwise it sends OffsetCommit 1: not in Kafka 4.
	c.Consumer.Group.Heartbeat.Interval = 200 * time.Millisecond
	return c
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func expect[T comparable](got, wanted T) {
	if got != wanted {
		panic(fmt.Sprint("expected ", wanted, ", got ", got))
	}
}

func order(number int) *sarama.ProducerMessage {
	value := sarama.StringEncoder(fmt.Sprint("order ", number))
	return &sarama.ProducerMessage{Topic: "orders", Value: value}
}

func createTopic() {
	admin := must(sarama.NewClusterAdmin(servers, config()))
	defer admin.Close()
	detail := sarama.TopicDetail{NumPartitions: 3, ReplicationFactor: 3}
	check(admin.CreateTopic("orders", &detail, false))
}

func produceSynchronously() {
	producer := must(sarama.NewSyncProducer(servers, config()))
	defer producer.Close()
	for number := 0; number < 30; number++ {
		_, offset, err := producer.SendMessage(order(number))
		expect(must(offset, err), int64(number/3))
	}
}

func produceAsynchronously() {
	producer := must(sarama.NewAsyncProducer(servers, config()))
	for number := 30; number < 60; number++ {
		producer.Input() <- order(number)
	}
	check(producer.Close())
}

func pollFromAnOffset() {
	consumer := must(sarama.NewConsumer(servers, config()))
	defer consumer.Close()
	partition := must(consumer.ConsumePartition("orders", 1, 2))
	defer partition.Close()
	for number := 7; number < 60; number += 3 {
		expect(string((<-partition.Messages()).Value), fmt.Sprint("order ", number))
	}
}

// A member of a group. It marks records for the automatic commit once it has only one partition.
type member struct{}

func (member) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (member) Cleanup(sarama.ConsumerGroupSession) error { return nil }
func (member) ConsumeClaim(s sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		if len(s.Claims()["orders"]) == 1 {
			s.MarkMessage(message, "")
		}
	}
	return nil
}

func committed(client sarama.Client, group string, partition int32) int64 {
	request := sarama.OffsetFetchRequest{Version: 1, ConsumerGroup: group}
	request.AddPartition("orders", partition)
	response := must(must(client.Coordinator(group)).FetchOffset(&request))
	return response.GetBlock("orders", partition).Offset
}

func shareInAGroup(client sarama.Client) {
	running, stop := context.WithCancel(context.Background())
	var members sync.WaitGroup
	for i := 0; i < 3; i++ {
		members.Add(1)
		go func() {
			defer members.Done()
			group := must(sarama.NewConsumerGroup(servers, "three", config()))
			defer group.Close()
			for running.Err() == nil {
				if err := group.Consume(running, []string{"orders"}, member{}); err != nil {
					fmt.Println("joining again after:", err)
					time.Sleep(time.Second)
				}
			}
		}()
	}
	for partition := int32(0); partition < 3; partition++ {
		for committed(client, "three", partition) != 20 {
			time.Sleep(100 * time.Millisecond)
		}
	}
	stop()
	members.Wait()
}

func commitByHand(client sarama.Client) {
	request := sarama.OffsetCommitRequest{
		Version: 2, ConsumerGroup: "by-hand", ConsumerGroupGeneration: -1, RetentionTime: -1}
	request.AddBlock("orders", 0, 5, 0, "")
	must(must(client.Coordinator("by-hand")).CommitOffset(&request))
	expect(committed(client, "by-hand", 0), 5)
}

func main() {
	createTopic()
	produceSynchronously()
	produceAsynchronously()
	pollFromAnOffset()
	client := must(sarama.NewClient(servers, config()))
	defer client.Close()
	shareInAGroup(client)
	commitByHand(client)
	fmt.Println("ok")
}
