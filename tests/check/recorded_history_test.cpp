// How a history is parsed before it is checked, in every format: processes, the order of
// operations, and the equality of values.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/check/history/check_report.h"
#include "sim/check/history/recorded.h"

namespace seedbed {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

CheckReport judge(std::string_view model, std::string_view text, std::string_view format = "",
                  std::string_view level = "") {
  const HistoryCheck* check = find_history_check(model);
  CheckOptions options;
  options.level = level;
  if (level.empty() && !check->levels.empty()) options.level = check->levels.front();
  if (format.empty()) format = history::guess_format(text);
  return judge_history(*check, {text, format, ""}, options);
}

Verdict verdict(std::string_view model, std::string_view text, std::string_view format = "") {
  return judge(model, text, format).verdict;
}

TEST(GuessFormat, RecognisesEdnWithoutCommas) {
  const std::string text =
      "{:type :invoke :f :read :value nil :process 0}\n"
      "{:type :ok :f :read :value nil :process 0}\n";
  EXPECT_EQ(history::guess_format(text), "jepsen-edn");
  EXPECT_EQ(history::guess_format("[" + text + "]"), "jepsen-edn");
  EXPECT_EQ(history::guess_format("(" + text + ")"), "jepsen-edn");
  EXPECT_EQ(history::guess_format("0 :invoke :read nil\n0 :ok :read nil\n"), "jepsen-text");
}

std::string error(std::string_view model, std::string_view text) {
  try {
    return std::string("none, but ") + std::string(name_of(verdict(model, text)));
  } catch (const history::BadHistory& e) {
    return e.what();
  }
}

/// A value is written, and another spelling of it read.
Verdict read_back(const std::string& written, const std::string& read) {
  return verdict("register", "{:process 0, :type :invoke, :f :write, :value " + written +
                                 "}\n{:process 0, :type :ok, :f :write, :value " + written +
                                 "}\n{:process 1, :type :invoke, :f :read, :value nil}"
                                 "\n{:process 1, :type :ok, :f :read, :value " +
                                 read + "}\n");
}
Verdict read_back_json(const std::string& written, const std::string& read) {
  return verdict("register", R"({"process":0,"type":"invoke","f":"write","value":)" + written +
                                 R"(}{"process":0,"type":"ok","f":"write","value":)" + written +
                                 R"(}{"process":1,"type":"invoke","f":"read","value":null})"
                                 R"({"process":1,"type":"ok","f":"read","value":)" +
                                 read + "}");
}

TEST(RecordedValues, AMapAndASetHaveNoOrder) {
  EXPECT_EQ(read_back("{:x 1, :y {:a 2, :b 3}}", "{:y {:b 3, :a 2}, :x 1}"), Verdict::kPass);
  EXPECT_EQ(read_back("#{3 [1 2] :a}", "#{:a 3 [1 2]}"), Verdict::kPass);
  EXPECT_EQ(read_back_json(R"({"tags":[1,2],"by":"b"})", R"({"by":"b","tags":[1,2]})"),
            Verdict::kPass);
  EXPECT_EQ(read_back("{:x 1, :y 2}", "{:x 2, :y 1}"), Verdict::kFail);
  EXPECT_EQ(read_back("[1 2]", "[2 1]"), Verdict::kFail) << "a list has one";
}

TEST(RecordedValues, ANumberIsItsValue) {
  for (const auto& [a, b] : {std::pair("2.5", "2.500"),
                             {"7", "7.0"},
                             {"31", "0x1F"},
                             {"2000", "2e3"},
                             {"0.0025", "25E-4"},
                             {"1.20M", "1.2"},
                             {"-0.0", "0"},
                             {"12345678901234567890", "1.234567890123456789e19"}}) {
    EXPECT_EQ(read_back(a, b), Verdict::kPass) << a << " " << b;
  }
  EXPECT_EQ(read_back_json("[7,2.5]", "[7.0,2.50]"), Verdict::kPass);
  EXPECT_EQ(read_back("2.5", "2.51"), Verdict::kFail);
  EXPECT_EQ(read_back("9007199254740993", "9007199254740992.0"), Verdict::kFail) << "exact";
  EXPECT_EQ(read_back("12345678901234567890", "12345678901234567891"), Verdict::kFail);
}

TEST(RecordedValues, ATextIsItsCharacters) {
  EXPECT_EQ(read_back(R"("\uD83D\uDC1F")", "\"\U0001F41F\""), Verdict::kPass);
  EXPECT_EQ(read_back(R"("caf\u00e9")", "\"café\""), Verdict::kPass);
  EXPECT_EQ(read_back("\\newline", R"("\n")"), Verdict::kPass);
  EXPECT_EQ(read_back(R"("a\nb")", R"("a\tb")"), Verdict::kFail);
  EXPECT_EQ(read_back("\"7\"", "7"), Verdict::kFail);
}

TEST(RecordedValues, ElementsAreComparedToTheirEnd) {
  const std::string common = "[" + std::string(3000, ' ') + "\"" + std::string(3000, 'x');
  const std::string text = "{:process 0 :type :ok :f :txn :value [[:append k " + common +
                           "1\"]] [:append k " + common + "2\"]] [:r k [" + common + "1\"] " +
                           common + "2\"]]]]}";
  const CheckReport report = judge("list-append", text);
  EXPECT_EQ(report.verdict, Verdict::kPass) << report.message;
}

constexpr std::string_view kStale =
    "{:process A, :type :invoke, :f :write, :value 1}\n{:process A, :type :ok, :f :write}\n"
    "{:process A, :type :invoke, :f :write, :value 2}\n{:process A, :type :ok, :f :write}\n"
    "{:process B, :type :invoke, :f :read}\n{:process B, :type :ok, :f :read, :value 1}\n";

std::string stale_by(const std::string& a, const std::string& b) {
  std::string text(kStale);
  for (std::size_t at = 0; (at = text.find("process ", at)) != std::string::npos;) {
    at += 8;
    text.replace(at, 1, text[at] == 'A' ? a : b);
  }
  return text;
}

TEST(RecordedProcesses, EveryNameIsOne) {
  for (const auto& [a, b] : {std::pair("0", "1"),
                             {"\"web-1\"", "\"web-2\""},
                             {":c1", ":c2"},
                             {"0.0", "1.0"},
                             {"\"0\"", "\"1\""},
                             {"[1 0]", "[1 1]"}}) {
    const CheckReport report = judge("register", stale_by(a, b));
    EXPECT_EQ(report.verdict, Verdict::kFail) << a;
    EXPECT_EQ(report.operations, 3U) << a;
  }
  EXPECT_THAT(judge("register", stale_by("\"web-1\"", "\"web-2\"")).message,
              HasSubstr("process web-2: read 1, ok"));
  const std::string txn = R"({"process":"w","type":"ok","f":"txn","value":[["append","x",1]]}
{"process":"r","type":"invoke","f":"txn","value":[["r","x",null]]}
{"process":"r","type":"ok","f":"txn","value":[["r","x",[]]]}
{"process":"r","type":"invoke","f":"txn","value":[["r","x",null]]}
{"process":"r","type":"ok","f":"txn","value":[["r","x",[2,1]]]})";
  EXPECT_EQ(judge("list-append", txn).operations, 3U);
}

TEST(RecordedProcesses, OnlyTheNemesisIsNone) {
  const std::string nemesis =
      "{:process :nemesis, :type :info, :f :start}\n{:process \"nemesis\", :type :info, :f "
      ":stop}\n";
  EXPECT_EQ(judge("register", nemesis + std::string(kStale)).operations, 3U);
}

TEST(RecordedProcesses, AMissingOneIsNamed) {
  EXPECT_THAT(error("register", "{:client 3, :type :invoke, :f :write, :value 1}"),
              HasSubstr("has no :process, which is needed to match invocations with "
                        "completions; should :client be renamed?"));
  EXPECT_THAT(error("queue", R"({"proces":3,"type":"ok","f":"enqueue","value":1})"),
              HasSubstr("should \"proces\" be renamed?"));
  EXPECT_THAT(error("kv", "{:type :ok, :f :write, :key 1, :value 1}"),
              HasSubstr("match invocations with completions"));
  EXPECT_THAT(error("register", R"({"process":3,"Type":"ok","f":"read","value":1})"),
              HasSubstr("has no :type; should \"Type\" be renamed?"));
}

TEST(RecordedHistories, WithoutASuccessNothingIsJudged) {
  for (const HistoryCheck* check : history_checks()) {
    for (const std::string_view format : check->formats) {
      for (const std::string_view text : {"", " \r\n"}) {
        const CheckReport report = judge(check->name, text, format);
        EXPECT_EQ(report.verdict, Verdict::kUnknown) << check->name << " " << format;
        EXPECT_THAT(report.message, HasSubstr("the history contains no operations"));
      }
    }
  }
  EXPECT_EQ(verdict("register", "[]"), Verdict::kUnknown);
  EXPECT_EQ(verdict("set", "{:process :nemesis, :type :info, :f :start}"), Verdict::kUnknown);
  const CheckReport failed = judge("cas-register",
                                   "{:process 0, :type :invoke, :f :write, :value 1}\n"
                                   "{:process 0, :type :fail, :f :write, :value 1}\n");
  EXPECT_EQ(failed.verdict, Verdict::kUnknown);
  EXPECT_THAT(failed.message, HasSubstr("no operation in the history succeeded"));
  EXPECT_EQ(verdict("list-append", "{:process 0, :type :info, :f :txn, :value [[:append x 1]]}"),
            Verdict::kUnknown);
}

// ---- The order of lines

/// 1 is read after 2 was written; the writer's lines come last.
std::string blocks(const std::string& extra) {
  const auto line = [&](int process, const char* type, const char* f, int value, int at) {
    std::string keys = extra;
    for (std::size_t i = 0; (i = keys.find('@', i)) != std::string::npos;) {
      keys.replace(i, 1, std::to_string(at));
    }
    return fmt::format("{{:process {}, :type :{}, :f :{}, :value {}{}}}\n", process, type, f, value,
                       keys);
  };
  return line(0, "invoke", "write", 1, 0) + line(0, "ok", "write", 1, 1) +
         line(1, "invoke", "read", 1, 4) + line(1, "ok", "read", 1, 5) +
         line(2, "invoke", "write", 2, 2) + line(2, "ok", "write", 2, 3);
}

TEST(RecordedOrder, IsThatOfIndexOrElseOfTime) {
  EXPECT_EQ(verdict("register", blocks("")), Verdict::kPass) << "nothing tells of another one";
  for (const char* extra : {", :index @", ", :time @000", ", :index @, :time 7", ", :time 1.@",
                            ", :time \"2026-03-01T10:00:0@.5Z\""}) {
    const CheckReport report = judge("register", blocks(extra));
    EXPECT_EQ(report.verdict, Verdict::kFail) << extra;
    EXPECT_THAT(report.notes,
                ::testing::Contains(::testing::Pair("order", HasSubstr("were sorted by"))));
  }
  EXPECT_EQ(verdict("kv", blocks(", :key 7, :index @")), Verdict::kFail);
}

TEST(RecordedOrder, AClockThatRunsBackChangesNothing) {
  const CheckReport report =
      judge("register",
            "{:index 0, :time 9, :process 0, :type :invoke, :f :write, :value 1}\n"
            "{:index 1, :time 5, :process 0, :type :ok, :f :write, :value 1}\n");
  EXPECT_EQ(report.verdict, Verdict::kPass);
  EXPECT_THAT(report.notes, ElementsAre(::testing::Pair("time", HasSubstr("decreases at line 2"))));
}

TEST(RecordedOrder, AtOneInstantOperationsOverlap) {
  // By a coarse clock the read may have been over before the write.
  EXPECT_EQ(verdict("register",
                    "{:time 5, :process 0, :type :invoke, :f :write, :value 1}\n"
                    "{:time 6, :process 0, :type :ok, :f :write, :value 1}\n"
                    "{:time 1, :process 0, :type :invoke, :f :write, :value 0}\n"
                    "{:time 2, :process 0, :type :ok, :f :write, :value 0}\n"
                    "{:time 6, :process 1, :type :invoke, :f :read}\n"
                    "{:time 7, :process 1, :type :ok, :f :read, :value 0}\n"),
            Verdict::kPass);
}

TEST(RecordedOrder, AContradictionIsRefused) {
  EXPECT_THAT(error("register",
                    "{:index 3, :process 0, :type :invoke, :f :write, :value 1}\n"
                    "{:index 2, :process 0, :type :ok, :f :write, :value 1}\n"),
              HasSubstr("by :index this operation completes before its invocation"));
  // Each client has its own file and its own numbering.
  EXPECT_THAT(error("register",
                    "{:index 0, :process 0, :type :invoke, :f :write, :value 1}\n"
                    "{:index 1, :process 0, :type :ok, :f :write, :value 1}\n"
                    "{:index 0, :process 1, :type :invoke, :f :read}\n"
                    "{:index 1, :process 1, :type :ok, :f :read, :value 1}\n"),
              HasSubstr(":index decreases here"));
}

// ---- Keys

TEST(RecordedKeys, SeveralAreNotOneObject) {
  const std::string keys =
      "{:process 0, :type :ok, :f :write, :key a, :value 1}\n"
      "{:process 0, :type :ok, :f :write, :key b, :value 2}\n"
      "{:process 1, :type :ok, :f :read, :key a, :value 1}\n";
  EXPECT_THAT(error("cas-register", keys),
              HasSubstr("this history has several keys, such as a and b"));
  EXPECT_THAT(error("cas-register", keys), HasSubstr("--model kv"));
  EXPECT_EQ(verdict("kv", keys), Verdict::kPass);
  CheckOptions options;
  options.independent = true;
  const CheckReport report =
      judge_history(*find_history_check("register"), {keys, "jepsen-edn", ""}, options);
  EXPECT_EQ(report.verdict, Verdict::kPass) << report.message;
  EXPECT_THAT(report.notes, ::testing::Contains(::testing::Pair("keys", "2")));
}

// ---- Formats

TEST(RecordedFormats, JepsensHistoryTxt) {
  const std::string text =
      "0\t:invoke\t:write\t4\n0\t:ok\t:write\t4\n:nemesis\t:info\t:start\t\"cut n1\"\n"
      "1\t:invoke\t:write\t5\n1\t:info\t:write\t5\t:timeout\n"
      "3\t:invoke\t:cas\t[4 6]\n3\t:fail\t:cas\t[4 6]\tno {such thing\nover two lines)\n"
      "2\t:invoke\t:read\tnil\n";
  EXPECT_EQ(history::guess_format(text), "jepsen-text");
  EXPECT_EQ(verdict("cas-register", text + "2\t:ok\t:read\t5\n"), Verdict::kPass);
  EXPECT_EQ(verdict("cas-register", text + "2\t:ok\t:read\t6\n"), Verdict::kFail);
  EXPECT_EQ(verdict("cas-register", text + "2 :ok :read 6\r\n"), Verdict::kFail) << "as pasted";
  EXPECT_THAT(error("register", "0\t:ok\t:write\t4\n1\t:okay\t:read\t4\n"),
              HasSubstr("invalid :type :okay"));
}

TEST(RecordedFormats, ATable) {
  const auto table = [](std::string_view separator, int read) {
    std::string text = fmt::format(
        "sheet 1@@@\n@@@\nProcess@type@f@value\n0.0@invoke@write@\"[1, \"\"a b\"\"]\"\n"
        "0.0@ok@write@\"[1, \"\"a b\"\"]\"\n@info@start-partition@\n1.0@invoke@read@\n"
        "1.0@ok@read@\"[{}, \"\"a b\"\"]\"\n@@@\n",
        read);
    for (std::size_t at = 0; (at = text.find('@', at)) != std::string::npos;) {
      text.replace(at, 1, separator);
    }
    return text;
  };
  for (const char* separator : {",", ";", "\t"}) {
    EXPECT_EQ(history::guess_format(table(separator, 1)), "table") << separator;
    EXPECT_EQ(verdict("register", table(separator, 1)), Verdict::kPass) << separator;
    EXPECT_EQ(verdict("register", table(separator, 2)), Verdict::kFail) << separator;
  }
  EXPECT_THAT(error("register", "process,type,f,value\n0,ok,write\n"),
              HasSubstr("expected 4 cells as in the header row, got 3"));
}

/// Each line is read by itself, and errors name its place in the whole.
TEST(RecordedFormats, ErrorsOfLinesSayWhere) {
  for (const std::string text : {"0\t:invoke\t:read\tnil\n1\t1e\t:read\t1\n",
                                 "process,type,f,value\n0,invoke,read,\n1,1e,read,1\n"}) {
    const std::string_view format = text.starts_with("p") ? "table" : "jepsen-text";
    try {
      judge("register", text, format);
      ADD_FAILURE() << text;
    } catch (const history::BadHistory& e) {
      EXPECT_EQ(e.offset(), text.rfind("\n1") + 1) << text << e.what();
    }
  }
}

TEST(RecordedFormats, PorcupinesOperations) {
  const auto put = [](int from, const std::string& value, int to) {
    return fmt::format(R"({{"ClientId":0,"Input":{{"Op":1,"Key":"x","Value":"{}"}},)"
                       R"("Call":{},"Output":{{}},"Return":{}}})",
                       value, from, to);
  };
  const std::string get = R"({"ClientId":1,"Input":{"Op":0,"Key":"x","Value":""},)"
                          R"("Call":40,"Output":{"Value":"1"},"Return":50})";
  EXPECT_EQ(history::guess_format(get), "porcupine");
  EXPECT_EQ(verdict("kv", get + put(20, "2", 30) + put(0, "1", 10)), Verdict::kFail);
  EXPECT_EQ(verdict("kv", get + put(20, "2", 40) + put(0, "1", 10)), Verdict::kPass)
      << "what begins when another one ends overlaps it";
  EXPECT_EQ(verdict("register", R"({"Input":{"op":"read"},"Call":1,"Output":3,"Return":2})"),
            Verdict::kFail);
  EXPECT_THAT(error("kv", R"({"Input":{"x":1},"Call":1,"Output":3,"Return":2})"),
              HasSubstr("expected an Input such as"));
}

/// As its tests write them, one file a client.
std::string etcd(int client, const std::string& input, int call, const std::string& output,
                 int returned) {
  return fmt::format(R"({{"ClientId":{},"Input":{},"Call":{},"Output":{},"Return":{}}})", client,
                     input, call, output, returned);
}
std::string etcd_put(int call, const std::string& value, const std::string& error = "") {
  return etcd(
      1,
      R"({"Type":"txn","Range":null,"Txn":{"Conditions":null,"OperationsOnSuccess":[)"
      R"({"Type":"put-operation","Range":{"Start":""},"Put":{"Key":"k","Value":{"Value":")" +
          value + R"(","Hash":0},"LeaseID":0},"Delete":{"Key":""}}],"OperationsOnFailure":null}})",
      call,
      R"({"Txn":{"Failure":false,"Results":[{"KVs":null,"Count":0}]},)"
      R"("Range":null,"Revision":4,"Error":")" +
          error + "\"}",
      call + 5);
}
std::string etcd_get(int call, const std::string& pairs) {
  return etcd(
      2, R"({"Type":"range","Range":{"Start":"k","End":"","Limit":0,"Revision":0},"Txn":null})",
      call, R"({"Txn":null,"Range":{"KVs":[)" + pairs + R"(],"Count":1},"Error":""})", call + 5);
}

TEST(RecordedFormats, EtcdsRobustnessReports) {
  const std::string one = R"({"Key":"k","Value":{"Value":"1","Hash":0},"ModRevision":2})";
  EXPECT_EQ(verdict("kv", etcd_get(40, one) + etcd_put(10, "1")), Verdict::kPass);
  EXPECT_EQ(verdict("kv", etcd_get(40, one) + etcd_put(10, "1") + etcd_put(20, "2")),
            Verdict::kFail);
  EXPECT_EQ(verdict("kv", etcd_get(40, "") + etcd_put(10, "1")), Verdict::kFail);
  EXPECT_EQ(verdict("kv", etcd_get(40, "") + etcd_put(10, "1", "timed out")), Verdict::kPass);
  EXPECT_EQ(verdict("kv", etcd_get(50, one) + etcd_put(10, "1") + etcd_put(20, "2", "timed out")),
            Verdict::kPass);
  // For a long value, only a hash is returned: FNV-1a, 32 bits.
  const std::string letters(20, 'a');
  const std::string hashed = R"({"Key":"k","Value":{"Hash":)";
  EXPECT_EQ(verdict("kv", etcd_get(40, hashed + "932493001}}") + etcd_put(10, letters)),
            Verdict::kPass);
  EXPECT_EQ(verdict("kv", etcd_get(40, hashed + "1}}") + etcd_put(10, letters)), Verdict::kFail);
}

TEST(RecordedWitness, ValuesAreThereWhole) {
  const std::string value = "\"one\\ntwo" + std::string(200, 'z') + "\"";
  const CheckReport report = judge("register",
                                   "{:process 1, :type :ok, :f :write, :value 1}\n"
                                   "{:process 0, :type :ok, :f :read, :value " +
                                       value + "}\n");
  EXPECT_EQ(report.verdict, Verdict::kFail);
  EXPECT_THAT(report.witness[0].text, HasSubstr("read \"one\\ntwozz"));
  EXPECT_THAT(report.witness[0].text, HasSubstr("..."));
  EXPECT_EQ(report.witness[0].whole, "process 0: read " + value + ", ok");
}

}  // namespace
}  // namespace seedbed
