#include "sim/world/file_store.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "sim/base/rng.h"

namespace seedbed {
namespace {

using Listing = std::map<std::string, std::string>;

Listing listing_of(const FileStore& store) {
  Listing listing;
  for (const auto& [name, inode] : store.names()) listing[name] = store.content(inode);
  return listing;
}

/// Creates, renames or removes a file. A new file gets durable content of its own.
void change_a_name(FileStore& store, Listing& expected, Rng& rng) {
  const std::string name(1, static_cast<char>('a' + rng.below(3)));
  const std::string other(1, static_cast<char>('a' + rng.below(3)));
  if (!expected.contains(name)) {
    const FileStore::Inode inode = store.open(name);
    expected[name] = std::to_string(inode);
    store.change(inode, {0, expected[name]});
    store.sync(inode);
    store.apply(DurableBase::Step::kPut, inode);
  } else if (rng.below(3) == 0) {
    store.remove(name);
    expected.erase(name);
  } else {
    store.rename(name, other);
    const std::string content = expected.extract(name).mapped();
    expected[other] = content;
  }
}

TEST(FileStore, ACrashLeavesAPrefixOfTheDirectoryOperationsSinceTheLastSync) {
  Rng rng(1);
  FileStore store;
  std::vector<Listing> possible(1);  // The first is durable, and the last is the current one.
  for (int step = 0; step < 5'000; ++step) {
    change_a_name(store, possible.emplace_back(Listing(possible.back())), rng);
    ASSERT_EQ(listing_of(store), possible.back());
    const std::uint64_t what = rng.below(8);
    if (what > 2) continue;
    if (what == 0) {
      store.sync_directory();
      store.apply(DurableBase::Step::kTruncate, 0);
    } else {
      if (what == 1) store.tear(rng.next());
      store.forget();
      ASSERT_GT(std::ranges::count(possible, listing_of(store)), 0);
      ASSERT_TRUE(what == 1 || listing_of(store) == possible.front());
    }
    possible = {listing_of(store)};
    ASSERT_EQ(store.places(), possible.front().size()) << "files without a name must be freed";
  }
}

}  // namespace
}  // namespace seedbed
