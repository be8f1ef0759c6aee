#include "sim/tracer/kernel/clocks.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/os/descriptor.h"

namespace seedbed::external {

NodeClocks::NodeClocks(const std::string& folder, Nanoseconds epoch)
    : file_(folder + "/XXXXXX"), epoch_(epoch) {
  const Descriptor file(mkostemp(file_.data(), O_CLOEXEC));
  if (!file || ftruncate(*file, kSharedSize) != 0) fail(file_);
  void* const page = mmap(nullptr, kSharedSize, PROT_READ | PROT_WRITE, MAP_SHARED, *file, 0);
  if (page == MAP_FAILED) fail("mmap");
  page_ = static_cast<ClockPage*>(page);
}

NodeClocks::~NodeClocks() {
  munmap(page_, kSharedSize);
  unlink(file_.c_str());
}

void NodeClocks::start(Clocks now, Nanoseconds delay) {
  page_->monotonic = now.monotonic + kUptime + delay;
  page_->limit = kNever;
  set(now);
}

bool NodeClocks::set(Clocks now) {
  const Nanoseconds world = now.monotonic + kUptime;
  const Nanoseconds old_offset = wall() - monotonic();
  // Reading the clock advances it, so the program may be slightly ahead of the world.
  const Nanoseconds ahead = std::max<Nanoseconds>(0, page_->monotonic - world);
  if (is_far_ahead()) polls_until_ = page_->monotonic + kMicrosecond;
  page_->monotonic = world + ahead;
  page_->wall = now.wall + epoch_ + ahead;
  if (world > polls_until_) page_->reads = 0;
  page_->limit = world + kLargestLead;
  return wall() - monotonic() != old_offset;
}

}  // namespace seedbed::external
