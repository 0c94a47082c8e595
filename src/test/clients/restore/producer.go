// The sarama client of RestoreRounds, which describes its arguments and its output.
package main

import (
	"fmt"
	"os"
	"time"

	"github.com/IBM/sarama"
)

type step func(producer sarama.SyncProducer, count int, value string) error

func repeat(client string, transactionalID string, onError string, run step) {
	config := sarama.NewConfig()
	config.ClientID = client
	config.Version = sarama.V3_6_0_0
	config.Net.MaxOpenRequests = 1
	config.Metadata.AllowAutoTopicCreation = false
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Producer.Partitioner = sarama.NewManualPartitioner
	config.Producer.Transaction.ID = transactionalID
	for count := 0; ; time.Sleep(200 * time.Millisecond) {
		producer, err := sarama.NewSyncProducer([]string{os.Args[1]}, config)
		if err != nil {
			continue
		}
		for err == nil {
			count++
			err = run(producer, count, fmt.Sprintf("%s:%d", client, count))
		}
		fmt.Printf("%s %s:%d %v\n", onError, client, count, err)
		go producer.Close()
	}
}

func write(producer sarama.SyncProducer, topic string, partition int, value string) error {
	_, _, err := producer.SendMessage(
		&sarama.ProducerMessage{Topic: topic, Partition: int32(partition), Value: sarama.StringEncoder(value)})
	return err
}

func send(producer sarama.SyncProducer, count int, value string) error {
	if err := write(producer, "orders", count%2, value); err != nil {
		return err
	}
	fmt.Println("acknowledged", value)
	time.Sleep(20 * time.Millisecond)
	return nil
}

func transact(producer sarama.SyncProducer, count int, value string) error {
	if err := producer.BeginTxn(); err != nil {
		return err
	}
	for index, topic := range []string{"ledger", "orders", "orders"} {
		if err := write(producer, topic, index/2, value); err != nil {
			return err
		}
	}
	time.Sleep(50 * time.Millisecond)
	if count%4 == 0 {
		fmt.Println("aborted", value)
		return producer.AbortTxn()
	}
	if err := producer.CommitTxn(); err != nil {
		return err
	}
	fmt.Println("committed", value)
	return nil
}

func main() {
	name := os.Args[2]
	go repeat(name+"-txn", name+"-txn", "unknown", transact)
	repeat(name, "", "failed", send)
}
