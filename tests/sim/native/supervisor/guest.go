// A static program for supervisor_test.cpp. Its goroutines race to use a TCP server.
package main

import (
	"fmt"
	"io"
	"net"
	"time"
)

func main() {
	start := time.Now()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		panic(err)
	}
	for _, name := range []string{"a", "b", "c", "d"} {
		go func(name string) {
			time.Sleep(time.Minute)
			connection, err := net.Dial("tcp", listener.Addr().String())
			if err != nil {
				panic(err)
			}
			fmt.Fprint(connection, name)
			connection.Close()
		}(name)
	}
	for i := 0; i < 4; i++ {
		connection, _ := listener.Accept()
		name, _ := io.ReadAll(connection)
		fmt.Print(string(name))
	}
	fmt.Println("", time.Since(start).Round(time.Second), time.Now().UnixNano())
}
