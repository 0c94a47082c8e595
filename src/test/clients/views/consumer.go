// Run by scripts/views-test: consumer BROKER GROUP VIEW. Prints "partition offset" for each record until it is stopped.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/Shopify/sarama"
)

type printer struct{}

func (printer) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (printer) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (printer) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		fmt.Println(message.Partition, message.Offset)
		session.MarkMessage(message, "")
	}
	return nil
}

func main() {
	config := sarama.NewConfig()
	config.Version = sarama.V2_1_0_0
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	// Without a retention, old versions of sarama send OffsetCommit v1, which neither Millrace nor Kafka 4 supports.
	config.Consumer.Offsets.Retention = 24 * time.Hour
	group, err := sarama.NewConsumerGroup(os.Args[1:2], os.Args[2], config)
	if err != nil {
		log.Fatal(err)
	}
	for {
		if err := group.Consume(context.Background(), os.Args[3:4], printer{}); err != nil {
			log.Print(err)
			time.Sleep(200 * time.Millisecond)
		}
	}
}
