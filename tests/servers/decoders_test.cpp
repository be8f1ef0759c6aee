// The decoders of HTTP, gRPC, PostgreSQL, MySQL, Redis and SMTP.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include "sim/base/hash.h"
#include "sim/programs/servers/traffic/sql.h"
#include "sim/programs/servers/traffic/traffic.h"
#include "tests/cli/command_line.h"
#include "tests/support/paths.h"

namespace seedbed::traffic {
namespace {

using namespace std::string_literals;
using ::testing::ElementsAre;

/// Even turns are the client's, and odd ones the server's.
using Dialogue = std::vector<std::string>;

/// Sends the dialogue in segments of this size.
Traffic traffic_of(const Dialogue& dialogue, std::size_t size) {
  Traffic traffic;
  std::uint32_t number = 0;
  const auto send = [&](ip::Segment::Kind kind, bool is_client, std::string bytes) {
    const ip::Segment segment = {.kind = kind,
                                 .from = {},
                                 .to = {},
                                 .number = number++,
                                 .from_opener = is_client,
                                 .bytes = std::move(bytes)};
    traffic.on_departure(segment, {is_client ? 2U : 1U}, {is_client ? 1U : 2U}, {});
    traffic.on_arrival(segment, {});
  };
  send(ip::Segment::Kind::kAccept, false, "");
  for (std::size_t turn = 0; turn < dialogue.size(); ++turn) {
    for (std::size_t at = 0; at < dialogue[turn].size(); at += size) {
      send(ip::Segment::Kind::kData, turn % 2 == 0, dialogue[turn].substr(at, size));
    }
  }
  return traffic;
}

/// It must not matter how the bytes are split.
std::vector<std::string> decoded(const Dialogue& dialogue) {
  const auto lines_of = [&](std::size_t size) {
    std::vector<std::string> lines;
    const Traffic traffic = traffic_of(dialogue, size);
    for (const Exchange& e : traffic.exchanges())
      lines.push_back(fmt::format("{} | {} | {} | {}", e.route, e.status,
                                  masked_text(e.request).substr(0, 60),
                                  masked_text(e.response).substr(0, 20)));
    return lines;
  };
  for (const std::size_t size : {1U, 2U, 7U, 100U})
    EXPECT_EQ(lines_of(size), lines_of(1 << 20)) << size;
  return lines_of(1 << 20);
}

std::string message(char type, const std::string& body) {
  const std::size_t size = body.size() + 4;
  return std::string{type, 0, 0, static_cast<char>(size >> 8), static_cast<char>(size)} + body;
}

Dialogue http_dialogue() {
  return {
      "POST /v1/orders/17?token=abc&x=1 HTTP/1.1\r\nAuthorization: Basic c2VjcmV0\r\nExpect: "
      "100-continue\r\ncontent-length: 2\r\n\r\n",
      "HTTP/1.1 100 Continue\r\n\r\n",
      "{}HEAD /a HTTP/1.1\r\n\r\nPUT /b HTTP/1.1\r\nTransfer-Encoding: "
      "chunked\r\n\r\n1;x=y\r\nA\r\n2\r\nBC\r\n0\r\nT: t\r\n\r\nGET http://api/c HTTP/1.0\r\n\r\n",
      "HTTP/1.1 201 Created\r\nContent-Length: 5000\r\n\r\n" + std::string(5'000, 'x') +
          "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nHTTP/1.1 204 No Content\r\n\r\nHTTP/1.0 503 "
          "Busy\r\n\r\nlater"};
}

Dialogue postgres_dialogue() {
  const std::string ready = message('Z', "I"), execute = message('E', "\0\0\0\0\0"s);
  const std::string bind = message('B', "\0s1\0\0\0\0\1\0\0\0\3ab7\0\0"s);
  return {"\0\0\0\x08\x04\xd2\x16\x2f"s,
          "N",
          "\0\0\0\x09\0\3\0\0\0"s + message('p', "hunter2\0"s),
          message('R', "\0\0\0\0"s) + ready,
          message('Q', "/* from x */ select 'from y' FROM app.\"orders\"\0"s),
          message('D', "\0\1\0\0\0\2hi"s) + message('C', "SELECT 1\0"s) + ready,
          message('P', "s1\0INSERT INTO t VALUES ($1)\0\0\0"s) + bind + execute + bind + execute +
              bind + execute + message('S', ""),
          message('1', "") + message('C', "INSERT 0 1\0"s) +
              message('E', "C23505\0Mduplicate\0\0"s) + ready,
          message('Q', "end\0"s)};
}

Dialogue redis_dialogue() {
  return {"*2\r\n$4\r\nAUTH\r\n$3\r\npwd\r\n*3\r\n$3\r\nset\r\n$1\r\nk\r\n$3000\r\n" +
              std::string(3'000, 'v') + "\r\n*1\r\n$4\r\nEXEC\r\n*1\r\n$3\r\nGET\r\n",
          "+OK\r\n-READONLY "
          "no\r\n>1\r\n+push\r\n*2\r\n%1\r\n+a\r\n:1\r\n$-1\r\n|1\r\n+x\r\n+y\r\n$0\r\n\r\n",
          "*2\r\n$9\r\nSUBSCRIBE\r\n$1\r\nc\r\n",
          "*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n*1\r\n$7\r\nmessage\r\n"};
}

TEST(Decoders, HttpIsPipelinedAndChunked) {
  EXPECT_THAT(decoded(http_dialogue()),
              ElementsAre("POST /v1/orders/* | 201 | POST /v1/orders/17?token=***&x=1 {} | " +
                              std::string(20, 'x'),
                          "HEAD /a | 200 | HEAD /a | ", "PUT /b | 204 | PUT /b ABC | ",
                          "GET /c | 503 | GET http://api/c | later"));
}

TEST(Decoders, PostgresHasSimpleAndPreparedStatements) {
  const std::string insert = " | INSERT INTO t VALUES ($1) ab7 | ";
  EXPECT_THAT(
      decoded(postgres_dialogue()),
      ElementsAre(
          "SELECT orders | ok | /* from x */ select 'from y' FROM app.\"orders\" | hi SELECT 1",
          "INSERT t | ok" + insert + "INSERT 0 1", "INSERT t | 23505" + insert + "duplicate",
          "INSERT t | skipped" + insert, "COMMIT |  | end | "));
}

TEST(Decoders, RedisHasNestedRepliesAndStreams) {
  EXPECT_THAT(decoded(redis_dialogue()),
              ElementsAre("AUTH | ok | AUTH | OK",
                          "SET | READONLY | set k " + std::string(54, 'v') + " | READONLY no",
                          "EXEC | ok | EXEC | a 1", "GET | ok | GET | x y",
                          "SUBSCRIBE | ok | SUBSCRIBE c | subscribe c 1"));
}

TEST(Decoders, ACopyOfAnHttp2DecoderHasItsOwnTableOfHeaders) {
  const auto route = [](Http2Decoder& decoder, char stream, const std::string& path) {
    const std::string head = {0, 0, static_cast<char>(path.size() + 1), 1, 5, 0, 0, 0, stream};
    Parts parts;
    decoder.feed(true, head + "\x82" + path, parts);
    return parts.at(0).name;
  };
  Http2Decoder original;
  Parts none;
  original.feed(true, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", none);
  route(original, 1, "\x44\2/a");
  route(original, 3, "\x44\2/b");
  Http2Decoder copy = original;
  EXPECT_EQ(route(copy, 5, "\x44\2/c"), "GET /c");
  EXPECT_EQ(route(copy, 7, "\xc0"), "GET /a");
  EXPECT_EQ(route(original, 5, "\xbe"), "GET /b");
}

TEST(Decoders, Http2AnswersInAnyOrderAndCarriesGrpc) {
  const auto frame = [](char type, char flags, char stream, const std::string& body) {
    return std::string{0, 0, static_cast<char>(body.size()), type, flags, 0, 0, 0, stream} + body;
  };
  // The later requests refer to these headers by their index.
  const auto header = [](const std::string& name, const std::string& value) {
    return std::string{'\x40', static_cast<char>(name.size())} + name +
           static_cast<char>(value.size()) + value;
  };
  const std::string call =
      header(":path", "/v3.KV/Put") + header("content-type", "application/grpc");
  EXPECT_THAT(
      decoded({"", frame(4, 0, 0, ""),
               "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(1, 0, 1, "\x83" + call.substr(0, 9)) +
                   frame(9, 4, 1, call.substr(9)) + frame(1, 5, 3, "\x83\xbf\xbe") +
                   frame(1, 5, 5, "\x82" + header(":path", "/a/17") + header("cookie", "c")) +
                   frame(0, 9, 1, "\2\0\0\0\0\3keyPP"s),
               frame(1, 4, 5, "\x8d") + frame(1, 4, 1, "\x88") + frame(0, 1, 5, "none") +
                   frame(1, 5, 3, "\x88" + header("grpc-status", "14")) + frame(0, 0, 1, "\1done") +
                   frame(1, 5, 1, header("grpc-status", "0"))}),
      ElementsAre("v3.KV/Put | ok | v3.KV/Put key | done", "v3.KV/Put | UNAVAILABLE | v3.KV/Put | ",
                  "GET /a/* | 404 | GET /a/17 | none"));
}

/// The turns follow the start-up of a session.
std::vector<std::string> decoded_sql(Dialogue turns) {
  turns.insert(turns.begin(), {"\0\0\0\x09\0\3\0\0\0"s, message('Z', "I")});
  return decoded(turns);
}

TEST(Decoders, PostgresMayFailOutsideAnExecute) {
  const std::string ready = message('Z', "I"), sync = message('S', ""),
                    parse = message('P', "\0DELETE FROM t\0\0\0"s),
                    error = message('E', "C23503\0Mno\0\0"s),
                    execute = message('B', "\0\0\0\0\0\0\0\0"s) + message('E', "\0\0\0\0\0"s);
  const std::string failed = "DELETE t | 23503 | DELETE FROM t | ";
  EXPECT_THAT(
      decoded_sql({parse + execute + sync,
                   message('1', "") + message('C', "DELETE 1\0"s) + error + ready,
                   parse + message('H', ""), error, sync, ready, parse + execute + sync,
                   error + ready, message('Q', "commit\0"s), message('C', "ROLLBACK\0"s) + ready}),
      ElementsAre(failed + "DELETE 1 no", failed + "no", failed + "no",
                  "COMMIT | rolled back | commit | ROLLBACK"));
}

TEST(Decoders, AStatementIsNamedByItsTable) {
  for (const auto& [sql, route] :
       {std::pair{"UPDATE ONLY t SET a = 1", "UPDATE t"},
        {"select extract(year from now())", "SELECT"},
        {"select trim(both from a), b is distinct from c from only t", "SELECT t"},
        {"select exists(select 1 from t)", "SELECT t"},
        {"select $x$ from a $x$, E'\\' from b' from (select 1 from t) s", "SELECT t"}})
    EXPECT_EQ(route_of_sql(sql), route) << sql;
}

TEST(Decoders, AStatementWithWithIsNamedByTheTableThatItChanges) {
  EXPECT_EQ(route_of_sql("with n as (select id from jobs) update runs set a = $1 from n"),
            "WITH runs");
  EXPECT_EQ(route_of_sql("with a as (select 1), b as (select * from a, s.t) table b"), "WITH t");
  EXPECT_EQ(route_of_sql("with nonsense"), "WITH");
}

TEST(Decoders, AStatementWithWithHasItsRouteInEveryLengthAndRelease) {
  for (const std::string& sql : std::vector<std::string>{
           "WITH orders AS (SELECT * FROM public.orders) SELECT * FROM orders",
           "WITH orders AS (SELECT * FROM orders) SELECT * FROM orders",
           "WITH a AS (SELECT '" + std::string(5'000, 'x') + "') SELECT * FROM a, orders",
           "WITH a AS (SELECT 1_000 WHERE '1' IS JSON) SELECT * FROM (SELECT * FROM Orders), a",
           std::string("WITH a AS (TABLE b) MERGE INTO orders USING a ON true WHEN MATCHED THEN ") +
               "UPDATE SET n = 1 RETURNING merge_action()",
           "WITH RECURSIVE a(n) AS (SELECT 1 UNION SELECT n FROM b), b AS (TABLE a) TABLE orders",
           "WITH a AS (SELECT id FROM jobs FOR UPDATE SKIP LOCKED) DELETE FROM ONLY \"orders\"",
           "WITH a AS MATERIALIZED (INSERT INTO s.orders VALUES (1)) UPDATE b SET n = 1",
           std::string("WITH a AS (SELECT extract(day FROM d), x IS DISTINCT FROM y FROM ") +
               "unnest($1) WITH ORDINALITY AS u(d, n) ORDER BY d, n) SELECT * FROM (a JOIN orders "
               "USING (id))"})
    EXPECT_EQ(route_of_sql(sql), "WITH orders") << sql;
  EXPECT_EQ(route_of_sql("WITH a AS (SELECT 1) TABLE a; DELETE FROM orders"), "WITH");
  EXPECT_EQ(route_of_sql("WITH a AS (SELECT 1))) , (FROM"), "WITH");
}

TEST(Decoders, ATransactionOfRedisFailsWithItsCommands) {
  const std::string exec = "*1\r\n$4\r\nEXEC\r\n";
  EXPECT_THAT(decoded({exec + exec + exec, "*-1\r\n_\r\n*2\r\n+OK\r\n-OOM x\r\n"}),
              ElementsAre("EXEC | aborted | EXEC | ", "EXEC | aborted | EXEC | ",
                          "EXEC | OOM | EXEC | OK OOM x"));
}

TEST(Decoders, AResponseThatItsServerBreaksOffIsNotServed) {
  const auto is_served = [](const std::string& rest, bool does_client_close) {
    Traffic traffic = traffic_of({"GET / HTTP/1.1\r\n\r\n", "HTTP/1.1 200 OK\r\n" + rest}, 5);
    ip::Segment close;
    close.kind = ip::Segment::Kind::kClose, close.from_opener = does_client_close;
    traffic.on_departure(close, {}, {}, {});
    return traffic.exchanges().at(0).is_served();
  };
  EXPECT_FALSE(is_served("Content-Length: 3\r\n\r\nab", false));
  EXPECT_FALSE(is_served("Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n", false));
  EXPECT_TRUE(is_served("Content-Length: 3\r\n\r\nab", true));
  EXPECT_TRUE(is_served("Content-Length: 2\r\n\r\nab", false));
  EXPECT_TRUE(is_served("\r\nab", false));
}

TEST(Decoders, OtherTrafficStaysBytes) {
  const auto reason_for = [](const Dialogue& dialogue) {
    const Traffic traffic = traffic_of(dialogue, 100);
    EXPECT_TRUE(traffic.exchanges().empty());
    return traffic.undecoded.empty() ? "" : std::get<2>(traffic.undecoded.begin()->first);
  };
  EXPECT_EQ(reason_for({"\x16\x03\x01 hello"}), "TLS");
  EXPECT_EQ(reason_for({"", "INFO {}\r\n", "GET / HTTP/1.1\r\n\r\n"}), "unknown");
  EXPECT_EQ(reason_for({"\0\0\0\x08\x04\xd2\x16\x2f"s, "S", "\x16\x03\x01"}),
            "a stream, or encrypted");
}

TEST(Decoders, CredentialsAreMasked) {
  EXPECT_EQ(masked_text(R"({"Password": "a b", "access_token":"t", "id": 7})"),
            R"({"Password": "***", "access_token":"***", "id": 7})");
  EXPECT_EQ(masked_text("ALTER USER u\n  PASSWORD 'x'"), "ALTER USER u PASSWORD '***'");
}

TEST(Decoders, PostgresAndRedisAreMaskedByTheirStructure) {
  const auto execute = [](const std::string& sql) {
    return message('P', "\0"s + sql + "\0\0\0"s) +
           message('B', "\0\0\0\0\0\2\0\0\0\1x\0\0\0\1y\0\0"s) + message('E', "\0\0\0\0\0"s);
  };
  EXPECT_THAT(decoded_sql({execute("insert into u (name, password) values ($1, $2)") +
                           execute("update u set password = f($1) where name = $2") +
                           execute("insert into u (pwd, a) values ('p', 1), ($$q$$, 2)")}),
              ElementsAre(::testing::HasSubstr("(name, password) values ($1, $2) x ***"),
                          ::testing::HasSubstr("where name = $2 *** y"),
                          ::testing::HasSubstr("('***', 1), ('***', 2)")));
  const std::string rest(19, '\0');
  EXPECT_THAT(decoded_sql({message('Q', "table u\0"s),
                           message('T', "\0\2name"s + rest + "token" + rest) +
                               message('D', "\0\2\0\0\0\1x\0\0\0\1y"s) + message('Z', "I")}),
              ElementsAre("TABLE | ok | table u | x ***"));
  EXPECT_THAT(decoded_sql({execute("select f(a, b), password as p from u"),
                           message('1', "") + message('D', "\0\2\0\0\0\1x\0\0\0\1y"s) +
                               message('C', "\0"s)}),
              ElementsAre(::testing::EndsWith("| x ***")));
  EXPECT_THAT(decoded({"*4\r\n+ACL\r\n+SETUSER\r\n+bob\r\n+>a b\r\n*4\r\n+HSET\r\n+u\r\n+pwd\r\n+a "
                       "b\r\n*2\r\n+GET\r\n+token:1\r\n",
                       "+OK\r\n:1\r\n$1\r\nx\r\n"}),
              ElementsAre("ACL | ok | ACL SETUSER bob *** | OK", "HSET | ok | HSET u pwd *** | 1",
                          "GET | ok | GET token:1 | ***"));
}

/// These were recorded with MariaDB 10.11, and tshark finds the same statements and errors.
Dialogue recorded_dialogue(const std::string& name) {
  const std::string bytes =
      testing::slurp(testing::source_dir() + "/tests/fuzz/testdata/traffic/" + name);
  Dialogue turns;
  for (std::size_t at = 0; at < bytes.size(); at += turns.back().size() + 2)
    turns.push_back(bytes.substr(at, bytes.find("~~", at) - at));
  return turns;
}

TEST(Decoders, MysqlWithPreparedBulkAndPipelinedStatements) {
  using ::testing::StartsWith;
  EXPECT_THAT(
      decoded(recorded_dialogue("mariadb-go.bin")),
      ElementsAre(StartsWith("BEGIN | ok"), StartsWith("INSERT acc | ok"),
                  StartsWith("INSERT acc | 1062"), StartsWith("COMMIT | ok"),
                  "SELECT acc | ok | SELECT * FROM acc WHERE id>? -5 | 1 0 NULL *** NULL NU",
                  StartsWith("SELECT nope | 1146"), StartsWith("UPDATE acc | ok")));
  EXPECT_THAT(decoded(recorded_dialogue("mariadb-node.bin")),
              ElementsAre(StartsWith("SET | ok"), StartsWith("SELECT acc | ok"),
                          ::testing::EndsWith("id=? 20 | 20 2023-11-14T22:13:"),
                          StartsWith("SELECT nope | 1146"), StartsWith("UPDATE acc | ok")));
  const Traffic jdbc = traffic_of(recorded_dialogue("mariadb-jdbc.bin"), 7);
  EXPECT_THAT(jdbc.exchanges().at(3).request, ::testing::EndsWith("30 j30 31 j31 32 j32"));
  EXPECT_EQ(jdbc.exchanges().at(3).circumstance, " in a transaction") << "it has no BEGIN";
  EXPECT_EQ(jdbc.exchanges().at(5).circumstance, " after INSERT acc");
  EXPECT_EQ(masked_sql(R"(UPDATE `u` SET a = 'it\'s', `password` = "b\"c")", Dialect::kMysql).text,
            R"(UPDATE `u` SET a = 'it\'s', `password` = '***')");
}

TEST(Decoders, SmtpHasOneRequestForEachMessage) {
  EXPECT_THAT(decoded(recorded_dialogue("smtp.txt")),
              ElementsAre("MAIL | ok | MAIL to <b@c> Subject: Hi order 17 | 250 OK"));
  EXPECT_THAT(decoded({"", "220 FTP\r\n", "USER ann\r\n", "354\r\n", ".\r\n"}), ElementsAre());
}

TEST(Decoders, DamagedDialoguesAreHarmless) {
  for (std::uint64_t seed = 0; seed < 3'000; ++seed) {
    Dialogue dialogue = seed % 3 == 0   ? http_dialogue()
                        : seed % 3 == 1 ? postgres_dialogue()
                                        : redis_dialogue();
    for (std::uint64_t i = 0; i <= seed % 5; ++i) {
      std::string& turn = dialogue[hash_of(seed, i, 0U) % dialogue.size()];
      const std::size_t at = hash_of(seed, i, 1U) % std::min<std::size_t>(turn.size() + 1, 200);
      const Dialogue patches = {"",
                                "\xff\xff\xff\xff",
                                "\r\n",
                                "\0"s,
                                "99999999999999999999",
                                "-1",
                                {static_cast<char>(hash_of(seed, i, 2U))}};
      turn.replace(at, hash_of(seed, i, 3U) % 4, patches[hash_of(seed, i, 4U) % patches.size()]);
    }
    const Traffic traffic = traffic_of(dialogue, 1 + hash_of(seed) % 300);
    for (const Exchange& exchange : traffic.exchanges()) {
      EXPECT_LE(std::max(exchange.request.size(), exchange.response.size()), kLongestText);
      EXPECT_EQ(masked_text(exchange.request).find('\n'), std::string::npos);
    }
  }
}

}  // namespace
}  // namespace seedbed::traffic
