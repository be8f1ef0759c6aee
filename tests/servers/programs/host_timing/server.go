// Computes for each request, and makes work for the garbage collector.
package main

import (
	"fmt"
	"net/http"
	"time"
)

func main() {
	panic(http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		squares := map[int]int{}
		for i := 0; i < 200000; i++ {
			squares[i] = i * i
		}
		fmt.Println(len(squares), time.Now().UnixNano())
		fmt.Fprint(w, len(squares))
	})))
}
