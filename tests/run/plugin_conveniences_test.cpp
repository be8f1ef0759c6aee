// Small parts of the API for plugins: a fixed recovery time, what is durable, and bytes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/interfaces/kv.h"
#include "sim/protocol/builder.h"
#include "sim/protocol/library/bytes.h"
#include "sim/run/run.h"
#include "sim/world/context.h"
#include "tests/support/scenarios.h"

namespace seedbed {
namespace conveniences {
namespace {

struct Note {};
struct Noted {};

struct Writer : Process<Writer, Noted> {
  static void start(Context& ctx, const Recovered&) {
    ctx.save(Note{});
    ctx.when_synced(Noted{});
  }
  void on(Context&, const Noted&) { is_noted = true; }
  bool is_noted = false;
};

struct DurableOnceNoted {
  static constexpr std::string_view kName = "durable_once_noted";
  static void after(const Servers<Writer>& servers, NodeId n, const Writer& w, Report& report) {
    EXPECT_EQ(servers.is_synced(n), w.is_noted);
    EXPECT_EQ(servers.durable(n).saved<Note>() != nullptr, w.is_noted);
    if (w.is_noted) report.examined();
  }
};

constexpr auto kDefinition =
    define_protocol<Writer>({.name = "writer", .recovery = 7_s}).invariant<DurableOnceNoted>("");
constexpr Protocol kWriter = kDefinition;

TEST(Invariant, CanAskWhatIsDurable) {
  seedbed::Run run(testing::quiet(kWriter));
  run.to_end();
  EXPECT_TRUE(run.invariants().coverage(DurableOnceNoted::kName).examined);
}

TEST(RecoveryTime, CanBeAPlainDuration) {
  const auto scenario = testing::quiet(kWriter);
  EXPECT_EQ(kWriter.recovery({}, scenario->world, false), 7_s);
  EXPECT_TRUE(kWriter.survives_losses());
  EXPECT_FALSE(Protocol{}.survives_losses());
}

struct Batch {
  std::vector<kv::Request> requests;
  std::optional<Time> at;
  std::string name;
  bool operator==(const Batch&) const = default;
};

TEST(Bytes, CarryAStructAndRejectAnotherLength) {
  const kv::Request request{{NodeId{4}, 7}, 1, 2, {kv::Function::kCas, 3, -5, kv::kNil}};
  const Batch batch{{request, {}}, Time{} + 1_s, std::string("a\0b", 3)};
  const std::string bytes = to_bytes(batch);
  EXPECT_EQ(from_bytes<Batch>(bytes), batch);
  EXPECT_THROW(from_bytes<Batch>(bytes + 'x'), AssertionFailed);
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    EXPECT_THROW(from_bytes<Batch>(bytes.substr(0, size)), AssertionFailed) << size;
  }
}

void print_first(std::string_view bytes, TextWriter& d) { d("first", int{bytes[0]}); }

TEST(Bytes, ArePrintedAsHexOrByTheirPrinter) {
  EXPECT_EQ(to_text(Bytes<>{"\x01\xff"}), "Bytes size=2 hex=\"01ff\"");
  EXPECT_EQ(to_text(Bytes<print_first>{"\x01\xff"}), "Bytes first=1");
}

}  // namespace
}  // namespace conveniences
}  // namespace seedbed
