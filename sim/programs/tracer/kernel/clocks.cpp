#include "sim/programs/tracer/kernel/clocks.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/base/os/descriptor.h"

namespace seedbed::tracer {

NodeClocks::NodeClocks(const std::string& folder, os::Nanoseconds epoch)
    : file_(folder + "/XXXXXX"), epoch_(epoch) {
  const os::Descriptor file(mkostemp(file_.data(), O_CLOEXEC));
  if (!file || ftruncate(*file, kSharedSize) != 0) os::fail(file_);
  void* const page = mmap(nullptr, kSharedSize, PROT_READ | PROT_WRITE, MAP_SHARED, *file, 0);
  if (page == MAP_FAILED) os::fail("mmap");
  page_ = static_cast<ClockPage*>(page);
}

NodeClocks::~NodeClocks() {
  munmap(page_, kSharedSize);
  unlink(file_.c_str());
}

void NodeClocks::start(Clocks now, os::Nanoseconds delay) {
  page_->monotonic = now.monotonic + kUptime + delay;
  page_->limit = os::kNever;
  set(now);
}

bool NodeClocks::set(Clocks now) {
  const os::Nanoseconds world = now.monotonic + kUptime;
  const os::Nanoseconds old_offset = wall() - monotonic();
  // Reading the clock advances it, so the program may be slightly ahead of the world.
  const os::Nanoseconds ahead = std::max<os::Nanoseconds>(0, page_->monotonic - world);
  if (is_far_ahead()) polls_until_ = page_->monotonic + os::kMicrosecond;
  page_->monotonic = world + ahead;
  page_->wall = now.wall + epoch_ + ahead;
  if (world > polls_until_) page_->reads = 0;
  page_->limit = world + kLargestLead;
  return wall() - monotonic() != old_offset;
}

}  // namespace seedbed::tracer
