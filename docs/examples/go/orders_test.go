// A test that crashes a leader, and fails if the cluster violates a guarantee: docs/guides/fixtures.md.
package orders

import (
	"bufio"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/Shopify/sarama"
)

// The variables that `assize serve` prints.
type cluster map[string]string

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Starts a cluster for one test. The verdict comes after the test, whose run is kept if it fails.
func serve(t *testing.T) cluster {
	out, err := os.MkdirTemp("", "assize")
	check(t, err)
	server := exec.Command("assize", "serve", "--port", "0", "--until-eof", "--out", out,
		"--strict", "--speed", "3")
	input, err := server.StdinPipe()
	check(t, err)
	pipe, err := server.StdoutPipe()
	check(t, err)
	server.Stderr = os.Stderr
	check(t, server.Start())
	output := bufio.NewReader(pipe)
	t.Cleanup(func() {
		input.Close()
		page, _ := io.ReadAll(output)
		if err := server.Wait(); err != nil || t.Failed() {
			t.Fatalf("assize serve:\n%s", page)
		}
		os.RemoveAll(out)
	})
	kafka := cluster{}
	for kafka["ASSIZE_TOKEN"] == "" {
		line, err := output.ReadString('\n')
		check(t, err)
		name, value, _ := strings.Cut(strings.TrimSpace(line), "=")
		kafka[name] = value
	}
	return kafka
}

func (kafka cluster) post(t *testing.T, path, body string) {
	t.Helper()
	request, err := http.NewRequest("POST", kafka["ASSIZE_URL"]+path, strings.NewReader(body))
	check(t, err)
	request.Header.Set("Authorization", "Bearer "+kafka["ASSIZE_TOKEN"])
	reply, err := http.DefaultClient.Do(request)
	check(t, err)
	defer reply.Body.Close()
	if text, _ := io.ReadAll(reply.Body); reply.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s", path, text)
	}
}

func TestOrdersSurviveACrashOfTheLeader(t *testing.T) {
	kafka := serve(t)
	config := sarama.NewConfig()
	config.Version = sarama.V2_1_0_0
	config.Metadata.Retry.Max = 100
	config.Producer.Retry.Max = 100
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	brokers := strings.Split(kafka["KAFKA_BOOTSTRAP_SERVERS"], ",")
	producer, err := sarama.NewSyncProducer(brokers, config)
	check(t, err)
	defer producer.Close()
	send := func(order string) {
		message := sarama.ProducerMessage{Topic: "orders", Value: sarama.StringEncoder(order)}
		_, _, err := producer.SendMessage(&message)
		check(t, err)
	}

	send("one coffee")
	kafka.post(t, "/api/faults", `{"crash": "leader(orders-0)", "for": "1s"}`)
	kafka.post(t, "/api/wait", `{"until": "healthy"}`)
	send("two teas")
}
