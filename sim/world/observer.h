// Observers see what happens in a world without affecting it.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "sim/world/call_note.h"
#include "sim/world/network.h"
#include "sim/world/node.h"

namespace seedbed {

class Observer {
 public:
  virtual ~Observer() = default;
  /// A message departed. `cut`: the link was cut, so that its fate does not matter.
  virtual void on_send(const MessageKey&, const PayloadHeader&, const Fate&, bool /*cut*/) {}
  /// An event is about to take effect. `payload` is null for boots, syncs, wakes and actions.
  virtual void on_event(std::uint64_t /*number*/, Time, const Event&, const PayloadHeader*,
                        std::uint64_t /*digest of the run so far*/) {}
  /// A node that was busy turns to what had arrived meanwhile.
  virtual void on_turn(const Event&, const PayloadHeader*) {}
  /// The process that runs sets a timer with this tag, gives a core this work, or sends this
  /// message once the disk is done. Or nothing runs, and a tag that waited for the disk is due.
  virtual void on_defer(const PayloadHeader&, bool /*may be put off*/) {}
  /// No process ran at the last event: its node is down or busy, or the message was lost on the
  /// way.
  virtual void on_idle() {}
  /// The message of the last event did not get through its stream, and is still under way.
  virtual void on_miss() {}
  /// A message that was under way in a stream is lost with its connection.
  virtual void on_drop(const Event&) {}
  /// A schedule duplicates a message that is in flight.
  virtual void on_duplicate(const Event&) {}
  /// A component of a design has advanced a task or served a call, in the last event.
  virtual void on_note(const detail::CallNote&) {}
  /// Whether real programs that start from now on must log their system calls.
  virtual bool wants_syscalls() const { return false; }
  /// A real program has made the system call that `line` describes.
  virtual void on_syscall(NodeId, Time, std::string_view /*line*/) {}
};

/// The observers of a world. The list does not own them, and a copy of it is empty.
class ObserverList {
 public:
  ObserverList() = default;
  ObserverList(const ObserverList&) {}
  ObserverList& operator=(const ObserverList&) {
    reset(nullptr);
    return *this;
  }

  /// Appends `observer`, or moves it to the end if it is in the list already.
  void add(Observer& observer) {
    remove(observer);
    all_.push_back(&observer);
    any_ = true;
  }
  void remove(Observer& observer) {
    std::erase(all_, &observer);
    any_ = !all_.empty();
  }
  /// Replaces all observers with `only`, which may be null.
  void reset(Observer* only) {
    any_ = only != nullptr;
    all_.assign(any_ ? 1 : 0, only);
  }
  bool any() const { return any_; }
  bool wants_syscalls() const { return std::ranges::any_of(all_, &Observer::wants_syscalls); }
  /// Calls `method` on each observer in order. The loop uses an index, as one may change the list.
  void notify(auto method, const auto&... arguments) const {
    for (std::size_t i = 0; any_ && i < all_.size(); ++i) (all_[i]->*method)(arguments...);
  }

 private:
  bool any_ = false;  // Lets the message path test for observers with a single load.
  std::vector<Observer*> all_;
};

}  // namespace seedbed
