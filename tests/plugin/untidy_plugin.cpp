// A store whose mutants go wrong outside their handlers: in a destructor, in the text of a message,
// or in what they leave to the next run. It also needs its groups as soon as it boots.
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <iostream>
#include <vector>

#include "sim/public/protocol.h"

namespace {

using namespace seedbed;

struct Memo {
  enum class Kind : std::uint8_t { kSlow, kFatal } kind = Kind::kSlow;
};

/// Only a trace or an explanation asks for this text.
std::string brief_text(const Memo& memo) {
  if (memo.kind == Memo::Kind::kFatal) std::abort();
  for (const std::clock_t end = std::clock() + CLOCKS_PER_SEC * 6 / 10; std::clock() < end;) {
  }
  return "memo";
}

class Store : public Process<Store, kv::Request, Memo> {
 public:
  void start(Context& ctx, const Recovered&) {
    first_group_ = groups->front();
    begin(ctx);
  }
  void on(Context& ctx, const Envelope& from, const kv::Request& m) {
    ++requests_;
    serve(ctx);
    if (const auto reply = store_.apply(m)) ctx.reply(from, *reply);
  }
  void on(Context&, const Memo&) {}
  void describe(auto& d) const { d("requests", requests_)("first_group", first_group_); }

  std::shared_ptr<const std::vector<std::uint32_t>> groups;

 protected:
  virtual void begin(Context&) {}
  virtual void serve(Context&) {}
  std::uint32_t requests_ = 0;

 private:
  std::uint32_t first_group_ = 0;
  kv::Store store_;
};

struct Aborts : Mutant<Aborts, Store> {
  ~Aborts() override {
    if (requests_ > 0) std::abort();
  }
};

struct Misaddresses : Mutant<Misaddresses, Store> {
  void serve(Context& ctx) override { ctx.send(kNobody, kv::Request{}); }
};

struct Chatters : Mutant<Chatters, Store> {
  void begin(Context&) override {
    std::printf("chatter\n");
    std::cout << "chatter\n";
  }
};

struct CountsBoots : Mutant<CountsBoots, Store> {
  void begin(Context&) override {
    static int boots = 0;
    SEEDBED_ASSERT(++boots < 4, "too many boots");
  }
};

struct Leaks : Mutant<Leaks, Store> {
  void begin(Context&) override {
    constexpr std::size_t kSize = 8 << 20;
    void* volatile block = std::malloc(kSize);
    std::memset(block, 1, kSize);
  }
};

struct DescribesSlowly : Mutant<DescribesSlowly, Store> {
  void begin(Context& ctx) override { ctx.after(1_ms, Memo{Memo::Kind::kSlow}); }
};

struct CannotDescribe : Mutant<CannotDescribe, Store> {
  void begin(Context& ctx) override { ctx.after(1_ms, Memo{Memo::Kind::kFatal}); }
};

struct Null : Mutant<Null, Store> {
  void serve(Context&) override { SEEDBED_ASSERT(requests_ < 3, "the third request"); }
};

void use_groups(ProcessBase& process, std::span<const std::uint32_t> sizes) {
  static_cast<Store&>(process).groups =
      std::make_shared<const std::vector<std::uint32_t>>(sizes.begin(), sizes.end());
}

}  // namespace

SEEDBED_PLUGIN(define_protocol<Store>(
                   {.name = "untidy", .workload = "kv", .max_nodes = 1, .use_groups = use_groups})
                   .mutant<Aborts>("aborts", "aborts in its destructor", "crash")
                   .mutant<Misaddresses>("misaddresses", "sends a message to no node", "assert")
                   .mutant<Chatters>("chatters", "prints on standard output", "assert")
                   .mutant<CountsBoots>("counts-boots", "has a static variable", "assert")
                   .mutant<Leaks>("leaks", "leaks memory", "assert")
                   .mutant<DescribesSlowly>("describes-slowly", "has a slow text", "assert")
                   .mutant<CannotDescribe>("cannot-describe", "aborts in a text", "assert")
                   .mutant<Null>("null", "has a name that means nothing in YAML", "assert"));
