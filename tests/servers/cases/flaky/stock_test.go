package stock

import (
	"os"
	"sync"
	"testing"
)

// Two buyers check the stock and take from it in separate critical sections, unless $FIXED is set.
// With $BUSY, another lock is first taken more often than Seedbed would stop there.
func TestLastItem(t *testing.T) {
	var shelf, queue sync.Mutex
	for i := 0; os.Getenv("BUSY") != "" && i < 50000; i++ {
		queue.Lock()
		queue.Unlock()
	}
	stock, done := 1, make(chan bool)
	buy := func() {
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
		done <- true
	}
	go buy()
	go buy()
	<-done
	<-done
	if stock < 0 {
		t.Fatal("the last item was sold twice")
	}
}
