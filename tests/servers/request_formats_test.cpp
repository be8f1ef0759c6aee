// The readers of curl commands, Hurl and .http files.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>

#include "sim/programs/servers/conversation/json_path.h"
#include "sim/programs/servers/conversation/script.h"

namespace seedbed::conversation {
namespace {

/// Returns each request on a line, or the refusal.
std::string sent(const std::string& text) try {
  Script script;
  script.read_file = [](const std::string& name) { return "in\n" + name; };
  read_requests(text, Format::kUnknown, script);
  std::string all;
  for (Request& r : script.requests) {
    std::erase(r.headers, "Connection: close");
    std::erase(r.headers, "User-Agent: seedbed (like hurl)");
    std::erase(r.headers, std::string("Content-Type: ") + kFormType);
    all += fmt::format("{}{} {}{} {}|{}|{}", all.empty() ? "" : "\n", r.method, r.url,
                       r.follows_redirects ? " ->" : "", r.user, fmt::join(r.headers, ","), r.body);
    for (const auto& capture : r.captures) all += fmt::format("|{}", fmt::join(capture.value, " "));
  }
  return as_written(all);
} catch (const Refusal& refusal) {
  return refusal.what();
}

TEST(RequestFormats, Curl) {
  EXPECT_EQ(sent(R"(curl 'a/?x\[0\]=1' -d $'\u0021')"), "POST http://a/?x[0]=1 ||!");
  EXPECT_EQ(sent("curl a -F a=b -H 'Content-Type: multipart/form-data'"), sent("curl a -F a=b"));
  EXPECT_EQ(sent("curl -sSLXPUT a/b -u ann:x \\\n -H 'A: b' -d x=1 --data-urlencode 'y=a b{id}'"),
            "PUT http://a/b -> ann:x|A: b|x=1&y=a%20b{id}");
  EXPECT_EQ(sent("curl -G a/?b -d @f"), "GET http://a/?b&inf ||");
  EXPECT_EQ(sent(R"(curl a --data-raw $'{"a":"it\'s"}')"), R"(POST http://a ||{"a":"it's"})");
  EXPECT_THAT(sent("curl a -F 'f=@x.txt'"),
              ::testing::HasSubstr(
                  "filename=\"x.txt\"\r\nContent-Type: text/plain\r\n\r\nin\nx.txt\r\n--"));
}

TEST(RequestFormats, Hurl) {
  EXPECT_EQ(sent("# c\r\nGET http://a # c\r\nA: b\\#c # d\r\n[Query]\r\nq: a&b\r\nHTTP "
                 "200\r\n[Captures]\r\nt: cookie \"s\"\r\n"
                 "PUT http://a/{{t}}\n[BasicAuth]\nann: x\n[\n1]\n\nHTTP *"),
            "GET http://a?q=a%26b |A: b#c||cookie \"s\nPUT http://a/{{t}} ann:x|Content-Type: "
            "application/json|[\n1]");
}

TEST(RequestFormats, CurlAsBrowsersCopyIt) {
  EXPECT_EQ(sent(R"(curl a -d $'\xe9\u20ac\xc3\xa9\ud83d\ude00\041')"), "POST http://a ||é€é😀!");
  EXPECT_EQ(
      sent("curl.exe ^\"http://a/?x=1^&y=^%^41^\" ^\r\n  --data-raw ^\"^{^\\^\"a^\\^\":1^}^\""),
      R"(POST http://a/?x=1&y=%41 ||{"a":1})");
  EXPECT_EQ(sent("curl --max-time 2.5 -T d/f.txt a/up/"),
            "PUT http://a/up/f.txt |Content-Type:|in\nd/f.txt");
}

TEST(RequestFormats, HurlHasEscapesOptionsAndBinaryBodies) {
  EXPECT_EQ(sent("POST a/\n[Form]\nv\\u{5b}0\\u{5d}\\:x: 1"), "POST http://a/ ||v%5B0%5D%3Ax=1");
  EXPECT_EQ(
      sent("GET a/{{n}}\n[Options]\nvariable: n=1\nrepeat: 2\nGET a/b\n[Options]\nskip: true"),
      "GET http://a/1 ||\nGET http://a/1 ||");
  EXPECT_EQ(sent("POST a/\nhex,4100;\nHTTP 200"), "POST http://a/ |Content-Type:|A{{$0}}");
  EXPECT_EQ(
      sent("POST a/\n```graphql\nquery($n: ID) { a }\nvariables { \"n\": \"a b\" }\n```\nHTTP 200"),
      R"(POST http://a/ |Content-Type: application/json|)"
      R"({"query":"query($n: ID) { a }","variables":{"n":"a b"}})");
}

TEST(RequestFormats, ASelectionOfGraphqlIsNoPlaceholder) {
  EXPECT_THAT(sent(R"(POST a/ {"query": "{viewer(n: {id}, t: \"a{id}\"){team{id} name}}"})"),
              ::testing::EndsWith(R"(viewer(n: {id}, t: \"a{id}\"){team{ id } name}}"})"));
  EXPECT_THAT(sent(R"(POST a/ {"query": "note{id}"})"), ::testing::HasSubstr("note{id}"));
}

TEST(RequestFormats, VariablesCannotMakeEndlessWork) {
  std::string doubling = "@a0 =\n", chain = "@a0 = x\n";
  for (int i = 0; i < 100; ++i) {
    if (i < 40) doubling += fmt::format("@a{1} = {{{{a{0}}}}}{{{{a{0}}}}}\n", i, i + 1);
    chain += fmt::format("@a{1} = {{{{a{0}}}}}\n", i, i + 1);
  }
  EXPECT_THAT(sent(doubling + "GET a/{{a40}}"), ::testing::HasSubstr("more than 8 MiB"));
  EXPECT_THAT(sent(chain + "GET a/{{a100}}"), ::testing::HasSubstr("at most 50 levels"));
}

TEST(JsonPath, AcceptsOnlyWellTypedQueries) {
  for (const char* path : {"$", "$..a[1:-1:2, 'b', *]", "$[?@.a == @.b || !(count(@.*) > 1e2)]",
                           "$[?match(@, \"\\u00e9\")]", "$.order-id", "$.a.[0]"})
    EXPECT_TRUE(PathParser::parse(path)) << path;
  for (const char* path : {"", "a", "$.", "$[]", "$[-0]", "$[?@.* == 1]", "$[?length(@)]", "$[?1]",
                           "$[?match(@, 'a') == true]", "$['\\ud800']", "$[9007199254740992]"})
    EXPECT_FALSE(PathParser::parse(path)) << path;
  EXPECT_FALSE(PathParser::parse("$[?" + std::string(100'000, '(')));
}

TEST(RequestFormats, ACommentIsNoPartOfABody) {
  EXPECT_EQ(sent("curl a # b\n# c\ncurl d"), "GET http://a ||\nGET http://d ||");
  EXPECT_THAT(sent("POST a/ {\"a\": \"#\"} # b\nHTTP 200"), ::testing::EndsWith("|{\"a\": \"#\"}"));
  EXPECT_THAT(sent("POST a/\n// B: c\nA: b\n\n{}\n\n###\n"), ::testing::EndsWith("|{}"));
}

TEST(RequestFormats, HttpFiles) {
  EXPECT_EQ(sent("@host = a\n# @name in\nPOST /b HTTP/1.1\nHost: {{host}}\nAuthorization: Basic "
                 "ann x\n\n< f\n\n"
                 "> {% client.global.set(\"n\", response.body.n); %}\n###\n# "
                 "@no-redirect\nhttp://a/{{n}}\n  ?t={{in.response.body.$.t}}"),
            "POST http://a/b -> ann:x|Host: a|in\nf|jsonpath \"$.n|jsonpath \"$.t\nGET "
            "http://a/{{n}}?t={{in.response.body.$.t}} ||");
}

TEST(RequestFormats, ABodyOnTheLineOfItsUrlStaysAsItIs) {
  EXPECT_EQ(sent("post a/ Dear {{ name }},\n### Title\n\nA: b\n"),
            "POST http://a/ ||Dear {{ name }},\n### Title\n\nA: b\n");
}

TEST(RequestFormats, OnlyAMarkMakesATextMoreThanAUrlAndABody) {
  for (const char* text : {"a.hurl", "curl a", "# c\nGET a/", "GET a/\nHTTP 200 # c",
                           "GET a/ HTTP/1.1", "GET a/\n[Asserts]", "GET a/\nGET http://a/",
                           "PUT a/\nA: b\nContent-Type: a/b\n\nc", "PUT a/{{$uuid}}"})
    EXPECT_NE(mark_of_format(text, {}), Mark::kNone) << text;
  for (const std::string body : {"colour: green\nsize: 1\n", "From: a\nTo: b\n\nHTTP is fine",
                                 "job:rate 5", "Hello {{name}}", "'quoted'", "-d a=1",
                                 "[core]\n### a\nGET /b", "${HOME} {user_id}", "?a"}) {
    const std::string text = "put a/{user}/:b\n" + body;
    Script script;
    EXPECT_EQ(mark_of_format(text, script), Mark::kNone) << text;
    EXPECT_THAT(read_plain_request(text, script), ::testing::HasSubstr("is sent as the body"));
    EXPECT_EQ(script.requests.at(0).url, "http://a/{user}/:b");
    EXPECT_EQ(script.requests[0].body, body);
  }
}

TEST(RequestFormats, WhatCannotBeSentAsMeantIsRefused) {
  for (const auto& [text, message] :
       {std::pair{"curl a -H \"A: $TOKEN\"", "no shell"},
        {"curl a | jq", "no shell"},
        {"curl --retry 3 a", "'--retry'"},
        {"curl a b", "one URL"},
        {"GET a/{{x}}", "captures 'x'"},
        {"@x = {{x}}\nGET a/{{x}}", "refers to itself"},
        {"GET a/{{$randomInt}}", "is not supported"},
        {"GET a/?q=a b&n=1\n###", "ends at a space"},
        {"GET a/\n[Options]\nproxy: b", "line 3: the option 'proxy' is not supported"},
        {"GET a/\n[Options]\nretry: -1", "retry: expected a number from 0"},
        {"GET a/\nHTTP 200\n{\"a\": 1", "lacks its end"},
        {"GET a/\n[Asserts]\nmd5 exists", "the query 'md5' is not supported"},
        {"GET a/\n[Asserts]\nbody toDate \"%+\" exists", "'toDate' is not supported"},
        {"GET a/\n[Asserts]\njsonpath \"$[01]\" exists", "RFC 9535"},
        {"GET a/\n\n> {% client.test(1) %}", "a script may only"}}) {
    EXPECT_THAT(sent(text), ::testing::HasSubstr(message)) << text;
  }
}

}  // namespace
}  // namespace seedbed::conversation
