// Two buyers check the stock and take from it in separate critical sections, unless $FIXED is set.
package main

import (
	"os"
	"sync"
	"time"
)

var shelf, queue sync.Mutex
var stock int

func buy(done *sync.WaitGroup) {
	defer done.Done()
	if os.Getenv("FIXED") != "" {
		queue.Lock()
		defer queue.Unlock()
	}
	shelf.Lock()
	isAvailable := stock > 0
	shelf.Unlock()
	if isAvailable {
		shelf.Lock()
		stock--
		shelf.Unlock()
	}
}

func main() {
	for range time.Tick(100 * time.Millisecond) {
		var done sync.WaitGroup
		stock = 1
		done.Add(2)
		go buy(&done)
		go buy(&done)
		done.Wait()
		if stock < 0 {
			panic("the last item was sold twice")
		}
	}
}
